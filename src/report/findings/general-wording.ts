/** Words for the results on an assumed cluster. They name no invented object, and no duration. */
import { escapeRegex } from '../../model/regex.js';
import type { Timeline } from '../../model/timeline.js';

const NODE = String.raw`(?<![\w-])(?:[\w-]{0,63}?assumed-[a-z-]+-\d+(?:[\w.-]*\w)?|192\.0\.2\.\d+)`;
const NODES = new RegExp(String.raw`(?:\bnodes? )?${NODE}(?:(?:,| and| to|, and) ${NODE})*(?: and \d+ more)?`, 'g');
const WORKLOAD = /(?:\b(?:Deployment|DaemonSet|Service) )?\bassumed\/[\w/-]+/g;

function nodesInWords(names: string): string {
  const isSeveral = /,| and | to /.test(names);
  const hasServer = names.includes('control-plane');
  const hasWorker = names.includes('worker');
  const noun = hasServer === hasWorker ? 'node' : hasServer ? 'control-plane node' : 'worker';
  return isSeveral ? `several ${noun}s` : `a ${noun}`;
}

export const withoutInventedNames = (text: string): string => text.replaceAll(WORKLOAD, 'an application').replaceAll(NODES, nodesInWords);

/** Removes the invented version and the times, which depend on the size of the cluster. */
export function withoutFigures(text: string, { assumed }: Timeline): string {
  const timeless = text.replaceAll(/ (?:from|at) T\+\w+/g, '');
  const version = assumed?.inventedVersion;
  return version === undefined ? timeless : timeless.replaceAll(new RegExp(` v?${escapeRegex(version)}[\\w+]*`, 'g'), '');
}
