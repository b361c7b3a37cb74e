import { lstatSync } from 'node:fs';
import { basename } from 'node:path';
import { appliances, balancerServices } from '../../kubernetes/balancers/vendors.js';
import type { Finding } from '../../model/finding.js';
import { lazyRegexWith } from '../../model/regex.js';
import { identified, type Wording } from '../../model/wording.js';
import type { Parsed } from '../../input/read/fragment.js';
import { looksLikeInput, isRecognized } from '../../input/load/documents.js';
import { locator } from '../../source/location.js';
import { mentionsBalancer } from '../../input/read/balancers/detect.js';
import { INCOMPLETE_OUTPUT } from '../../source/terminal.js';
import { fileProblem, skippedFile } from './file-problem.js';
import { isDocument } from '../../source/file-names.js';

/**
 * Whether a file has no supported content. A reference or link can lead to any file (`extends: ../.netrc`), so such content is never
 * printed unless the file was named on the command line.
 */
export const isUnrecognized = (parsed: Parsed): boolean => !isRecognized(parsed) && !looksLikeInput(parsed);

/** Whether a path is a link to something else. */
export function isSymlink(file: string): boolean {
  return lstatSync(file, { throwIfNoEntry: false })?.isSymbolicLink() ?? false;
}

/** ` (line 3, column 5)`: the position of the first problem, without the file's content. */
export function firstProblemPosition({ source }: Parsed, [first]: readonly Finding[]): string {
  if (!first) return '';
  const { line, column } = locator(new Map([[source.file, source]]))(first.evidence[0].place);
  return ` (line ${line}, column ${column})`;
}

const INPUT_NAME = /(?:^|[^a-z])(?:plan|drill|inventory|cluster|dump|snapshot|node|pod|workload|pdb)s?[^a-z]/i;
const FIRST_KEY = /^[\s[{-]{0,40}["']?[\w$./-]+["']? *:(?:\s|["[{])/;
/** Keys of plans, Kubernetes objects, and the output of etcdctl, the AWS CLI and BIG-IP. */
const INPUT_KEY =
  /^(?:spec|steps|items|metadata|nodes|error|Warning):|"(?:spec|items|metadata|header|class)"|\b(?:apiVersion|kind|action|(?:client|server|git|Kubernetes)Version|kubeletconfig|LoadBalancers|Listeners|TargetGroups|TargetHealthDescriptions|Attributes)["']?\s*:/m;

/**
 * Whether a file that cannot be parsed clearly belongs to another tool: it has keys, and neither they nor its name suggest a plan or a
 * dump.
 */
export function isUnrelated({ file, source: { text } }: Parsed): boolean {
  const content = text.replace(/^[ \t]*(?:#|\/\/|\/\*|\*).*\s*/gm, '').trimStart();
  return FIRST_KEY.test(content) && !/:\s*[[{]$/.test(content.trimEnd()) && !INPUT_KEY.test(text) && !INPUT_NAME.test(basename(file));
}

const balancerNamePattern = lazyRegexWith('i')`${balancerServices}|${() => appliances().map(({ variable }) => variable)}`;
const FAILED_COMMAND = /^\S+: .*(?:Permission denied|No such file or directory|command not found)/;

/** A finding about a skipped file beside the input that was probably meant to be part of it. Skipping it silently could hide an outage. */
export function unreadFileFinding({ file, source: { text }, problems }: Parsed): Finding | undefined {
  const name = basename(file);
  const isText = /\.txt$/i.test(name);
  if (problems.some(({ message }) => message === INCOMPLETE_OUTPUT))
    return fileProblem(file, identified(`${file}: ${INCOMPLETE_OUTPUT}`, 'incomplete-output', file));
  if (isDocument(file)) return undefined;
  const report = (message: Wording): Finding =>
    isText ? skippedFile(file, message, 'save the file again, or remove it') : fileProblem(file, message);
  if (mentionsBalancer(text)) {
    const message = `${file} contains load balancer configuration but does not start with it: remove other text and line numbers`;
    return report(identified(message, 'unrecognized-balancer', file));
  }
  const isExpected = balancerNamePattern().test(name) || (isText && (INPUT_NAME.test(name) || /^hosts?\b/i.test(name)));
  if (!isExpected || (text.trim() !== '' && !FAILED_COMMAND.test(text.slice(0, 1000)))) return undefined;
  const content = text.trim() === '' ? 'is empty' : 'contains only an error message';
  return report(identified(`${file} ${content}: save it again, or remove it`, 'empty-file', file));
}
