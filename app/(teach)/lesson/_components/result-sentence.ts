import { figureTable } from "@/app/_shared/results/figures/all";
import { pictures } from "@/lib/analysis/diagrams/mechanisms/pictures";
import { capitalise, listOf } from "@/lib/protocol/format";
import { figureNames } from "@/lib/protocol/lab/figures";
import { currentPictureNames } from "@/lib/protocol/lab/mechanism";
import { figuresOf } from "@/lib/teaching/lesson/defaults";
import type { Act } from "@/lib/teaching/lesson/schema";
import type { Control, Phrase, Sentence } from "./phrase";

/** The figures of the act's result, and the picture of its takeaway. */
export function resultSentence(act: Act): Sentence {
  return ["The figures: ", figuresPhrase(act), ". The diagram: ", picturePhrase(act), "."];
}

const places = ["First figure", "Second figure", "Third figure"];

function figuresPhrase(act: Act): Phrase {
  const chosen = figuresOf(act);
  function controlAt(label: string, place: number): Control {
    const options = figureNames.map((name) => ({
      text: capitalise(figureTable[name].label),
      isOn: name === chosen[place],
      // A figure that is already chosen moves here.
      act: {
        ...act,
        figures: chosen.toSpliced(place, 1, name).filter((each, i) => each !== name || i === place),
      },
    }));
    const none = {
      text: "None",
      isOn: place === chosen.length,
      act: { ...act, figures: chosen.toSpliced(place, 1) },
    };
    const choice: Control = { kind: "one", label, options: place === 0 ? options : [none, ...options] };
    return { kind: "more", label, controls: [choice] };
  }
  return {
    title: "Which figures answer the question?",
    text: listOf(chosen.map((name) => figureTable[name].label)),
    controls: places.slice(0, chosen.length + 1).map(controlAt),
  };
}

function pictureLabel(picture: Act["picture"]): string {
  if (picture === undefined) return "Automatic";
  return picture === null ? "None" : pictures[picture].label;
}

function picturePhrase(act: Act): Phrase {
  const options = [undefined, null, ...currentPictureNames].map((picture) => ({
    text: pictureLabel(picture),
    isOn: picture === act.picture,
    act: { ...act, picture },
  }));
  return {
    title: "Which diagram explains the takeaway?",
    text: pictureLabel(act.picture),
    controls: [{ kind: "one", label: "Left out if the run does not show it", options }],
  };
}
