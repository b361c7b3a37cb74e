import { registered } from '../../../../model/registry.js';
import { lazy } from '../../../../model/memoize.js';
import { baseName } from '../../../../source/paths.js';
import { parseArguments } from '../flags.js';
import { distributionDownload } from '../installers.js';
import { INERT, type Program, READ_ONLY, type Reading, UNKNOWN } from '../program.js';
import { changesFiles } from './files.js';

/** The options of curl(1) that send data or commands, save the response, or read more options from a file. */
const SENDS_OR_WRITES = /^(?:-[\w#]*[XdFTOoKQ]|--(?:expand-)?(?:quote|request|data|form|upload|output|remote-name|json|config)\b)/;

const readOnlyUrls = lazy(() => registered('platformPrograms').flatMap(({ queryUrls = [] }) => queryUrls));

/** A call whose only option with an effect is the file that it downloads to. */
function download(words: readonly string[], flags: string): Reading {
  const { unknown, value, has, operands } = parseArguments(words, flags);
  const file = value('output') ?? (has('remote-name') ? baseName(operands[0] ?? '') : undefined);
  if (unknown.length > 0 || file === undefined || file === '-') return UNKNOWN;
  // The words of the URL say nothing about the call, unless the file is deployed by being saved.
  return changesFiles(/^\/(?:etc|var\/lib)\//.test(file) ? UNKNOWN : { ...UNKNOWN, looksDisruptive: false }, [file]);
}

export const curl: Program = (words) => {
  const discardsOutput = (index: number): boolean => /^(?:-[sSfkL]*o|--output)$/.test(words[index]!) && words[index + 1] === '/dev/null';
  const waits = words.some((word) => registered('addons').some(({ waitingUrl }) => waitingUrl?.test(word)));
  const hasEffect = words.some((word, index) => SENDS_OR_WRITES.test(word) && !discardsOutput(index));
  if (words.some((word) => readOnlyUrls().includes(word))) return READ_ONLY;
  // A push to the Prometheus Pushgateway.
  if (words.some((word) => word.includes('/metrics/job/'))) return INERT;
  const reading = hasEffect ? download(words, 'o|output= O|remote-name s|silent S|show-error f|fail L|location k retry=') : READ_ONLY;
  return distributionDownload(words) ?? { ...reading, waits };
};

export const wget: Program = (words) => distributionDownload(words) ?? download(words, 'O|output-document|output= q|quiet');
