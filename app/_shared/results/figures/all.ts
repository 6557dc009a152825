import type { FigureName } from "@/lib/protocol/lab/figures";
import { episodeFigures } from "./episodes";
import type { Figure } from "./figure";
import { loadFigures } from "./load";
import { mergeFigures } from "./merges";
import { recoveryFigures } from "./recovery";
import { requestFigures } from "./requests";
import { textFigures } from "./text";
import { writeFigures } from "./writes";

export const figureTable: Readonly<Record<FigureName, Figure>> = {
  ...recoveryFigures,
  ...episodeFigures,
  ...requestFigures,
  ...writeFigures,
  ...mergeFigures,
  ...loadFigures,
  ...textFigures,
};
