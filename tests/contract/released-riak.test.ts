import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { storedRecordSchema } from "../../lib/tab/disk/journal-idb";
import { answer, get, put, quorumPod } from "../unit/cluster/engine/quorum-pod";

const sites = ["mumbai", "pune", "delhi", "lagos", "lima"];

/**
 * The journals of five `riak` sites, before and after compaction. Lima owns neither "w" nor "d". It wrote "unread" to
 * both and handed that off. It was then isolated, and still holds its later writes as guests.
 */
const journals: Record<string, Record<string, readonly unknown[]>> = JSON.parse(
  gunzipSync(readFileSync(new URL("./released/179875f8/riak-journals.json.gz", import.meta.url))).toString(),
);

const stored = {
  inherited: ["old"],
  overwritten: ["new"],
  replaced: ["new"],
  siblings: ["A", "B"],
  w: ["alone", "unread"],
  d: ["again", "unread"],
};

describe.each(Object.entries(journals))("riak's %s journals from 179875f8", (_, disks) => {
  /** Starts every site from its journal, which has the view, with Lima still isolated. */
  function open() {
    const pod = quorumPod(sites);
    pod.partition(["lima"]);
    for (const site of sites) {
      const records = (disks[site] ?? []).map((record) => storedRecordSchema.parse(record));
      pod.disk(site).splice(0, Number.POSITIVE_INFINITY, ...records);
      pod.restart(site);
    }
    pod.advance(4000);
    const read = (site: string, key: string) => {
      const outcome = answer(pod, site, get(key));
      if (outcome?.status !== "ok") throw new Error(`the read at ${site} was not answered`);
      return outcome;
    };
    return {
      heal() {
        pod.heal();
        pod.advance(5000);
      },
      put: (site: string, key: string, value: string) => answer(pod, site, put(key, value)),
      replace: (site: string, key: string, value: string) =>
        answer(pod, site, put(key, value), read(site, key).context),
      values(key: string) {
        const { value } = read("mumbai", key);
        return (typeof value === "string" ? [value] : Object.values(value ?? {}).flat()).sort();
      },
    };
  }

  test("values and siblings are intact, and guests are handed off", () => {
    const cluster = open();
    cluster.heal();
    for (const [key, values] of Object.entries(stored)) expect(cluster.values(key), key).toEqual(values);
  });

  test("a read followed by a put replaces them", () => {
    const cluster = open();
    cluster.heal();
    for (const key of Object.keys(stored)) cluster.replace("lima", key, "resolved");
    for (const key of Object.keys(stored)) expect(cluster.values(key), key).toEqual(["resolved"]);
  });

  test("a put that has read nothing leaves them as siblings", () => {
    const cluster = open();
    cluster.heal();
    for (const [key, values] of Object.entries(stored)) {
      cluster.put("lima", key, "written blind");
      expect(cluster.values(key), key).toEqual([...values, "written blind"]);
    }
  });

  test.each(["w", "d"])("replacing the guest of %s leaves the value that nobody read", (key) => {
    const cluster = open();
    cluster.replace("lima", key, "resolved");
    cluster.heal();
    expect(cluster.values(key)).toEqual(["resolved", "unread"]);
  });
});
