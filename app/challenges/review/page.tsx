import type { Metadata } from "next";
import { ReviewPage } from "../_components/review/review-page";

export const metadata: Metadata = { title: "Review homework" };

export default function Review() {
  return <ReviewPage />;
}
