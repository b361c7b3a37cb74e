/** Compares steps by what they do, whatever their lines and the names of the variables in them. */
import type { RunbookStep } from '../runbook.js';

const VARIABLE = /\$\{\w+\}|\uFDD0\w*\uFDD1/g;

export const signatureOf = ({ document, steps = [], delay }: RunbookStep): string =>
  JSON.stringify([document, steps.map(signatureOf), delay]).replaceAll(VARIABLE, '?');

/** Orders two results by their ranks, the highest first. Equal ranks get an order that no rewording of the script changes. */
export function compareRanked(a: Ranked, b: Ranked): number {
  const byRank = b.rank.map((value, index) => value - a.rank[index]!).find(Boolean);
  return byRank ?? Number(a.signature() > b.signature()) - Number(a.signature() < b.signature());
}

export interface Ranked {
  readonly rank: readonly number[];
  readonly signature: () => string;
}
