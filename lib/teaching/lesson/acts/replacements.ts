/** Stored links and stored labs name acts that the library no longer has. Each leads to the act that replaced it. */
export const replacements: Readonly<Record<string, string>> = {
  "a-burnt-disk-with-copies": "copy-first",
  "amazon-2025": "old-price",
  calm: "choose-a-timeout",
  "cloudflare-2017": "old-price",
  "cloudflare-2020": "nervous",
  "github-2012": "no-fencing",
  "leader-freezes": "leader-with-the-few",
  "monzo-2019": "stand-ins",
  "one-fast-clock": "old-price",
  "one-seat": "one-seat-two-owners",
  "one-seat-one-owner": "booking-with-consensus",
  "pagerduty-2013": "four-lose-two",
  patient: "choose-a-timeout",
  "razorpay-2019": "leader-dies",
  "replicas-lag": "single-thread-replay",
  "room-splits": "offline-lww",
  "same-with-a-crdt": "offline-crdt",
  "somebody-comes": "one-server",
  "sticky-sessions": "clients-move",
  "the-last-tickets": "one-seat-two-owners",
  "the-shop-merges": "one-cart-two-halves",
  "twilio-2013": "a-burnt-disk",
  "two-halves": "four-lose-two",
  "your-own-system": "leader-with-the-few",
};

export const currentActId = (id: string) => (Object.hasOwn(replacements, id) && replacements[id]) || id;
