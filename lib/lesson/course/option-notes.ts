/** Why each option of a choice passes or fails, by act id, for the printed plan. */
export const optionNotes: Readonly<Record<string, readonly string[]>> = {
  "choose-a-timeout": [
    "The gap outlasts the timeout, so a healthy primary is replaced.",
    "It rides out the gap, and still detects the crash in time.",
    "Detecting the crash alone takes longer than the target.",
  ],
  "choose-quorums": [
    "A read can ask a replica that the write has not reached.",
    "Reads are up to date, but one crash stops every write.",
    "Reads are up to date, but one crash stops them all.",
    "3 + 3 > 5, and the four survivors can form either quorum.",
  ],
  "choose-an-architecture": [
    "The cut-off primary saves votes that burn with it.",
    "A saved vote is at two of the three sites, and the survivors elect a leader.",
    "A CRDT cannot merge votes whose only copy has burnt.",
    "A replica has every saved vote, and is promoted.",
  ],
  "choose-for-a-shop": [
    "Orders are refused during the failover, and any that the old primary took offline are discarded.",
    "The offline site has no majority, so it cannot take orders.",
    "Every site takes orders, and they merge when it returns.",
    "The offline site cannot reach a replica, so it cannot take orders.",
  ],
};
