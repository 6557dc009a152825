import { expect, test } from "vitest";
import { codeProblem, isLoopback, normaliseLabCode, originOf } from "@/app/_shared/join/join-url";

test("a code may be typed in lower case, or with spaces", () => {
  expect(normaliseLabCode(" k7q 4mx ")).toBe("K7Q4MX");
  expect(normaliseLabCode("k7q-4mx")).toBe("K7Q4MX");
});

test("extracts the code from the URL of any lab page, and from no other URL", () => {
  const at = "http://192.168.1.20:3000";
  for (const page of [
    "lab/k7q4mx#seat=abc",
    `screen/K7Q4MX?at=${at}`,
    "console/K7Q4MX#key=abc",
    "report/K7Q4MX#t",
  ])
    expect(normaliseLabCode(`${at}/${page}`)).toBe("K7Q4MX");
  expect(normaliseLabCode("lab.school.example/screen/K7Q4MX")).toBe("K7Q4MX");
  for (const other of [at, `${at}/check`, "192.168.1.20:3000"])
    expect(codeProblem(normaliseLabCode(other))).toMatch(/six characters/);
});

test("explains why a code is malformed", () => {
  expect(codeProblem("K7Q4MX")).toBeNull();
  expect(codeProblem("")).toMatch(/six characters/);
  expect(codeProblem("K7Q4M")).toMatch(/this one has 5/);
  expect(codeProblem("K7Q4M0")).toMatch(/never contain 0/);
});

test("only http and https addresses become a QR code", () => {
  expect(originOf("http://192.168.1.20:3000/lab/X")).toBe("http://192.168.1.20:3000");
  expect(originOf("javascript:alert(1)")).toBeNull();
  expect(originOf("nonsense")).toBeNull();
  expect(originOf(null)).toBeNull();
});

test("recognises loopback addresses", () => {
  expect(isLoopback("http://localhost:3000")).toBe(true);
  expect(isLoopback("http://127.0.0.1")).toBe(true);
  expect(isLoopback("http://192.168.1.20")).toBe(false);
});

test("a code in full-width characters joins, typed or in an address", () => {
  expect(normaliseLabCode("Ｋ７Ｑ　４ｍｘ")).toBe("K7Q4MX");
  expect(normaliseLabCode("ｌａｂ．ｅｘａｍｐｌｅ／ｌａｂ／Ｋ７Ｑ４ＭＸ")).toBe("K7Q4MX");
  expect(normaliseLabCode(encodeURIComponent("Ｋ７Ｑ４ＭＸ"))).toBe("K7Q4MX");
  expect(normaliseLabCode("K7Q4MX%")).toBe("K7Q4MX");
});
