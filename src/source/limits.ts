/** The limits on a text that are checked before it is parsed. They are the project's own. */
import type { SyntaxProblem } from './source.js';
import { isTerraformJson } from './terraform.js';

export const MAX_RUNBOOK_CHARACTERS = 1_000_000;
/** Ansible prints the whole output of a host on one line. */
const MAX_LINE_CHARACTERS = 250_000;
/** How much of a refused text is kept, for the excerpt in the message. */
const EXCERPT = 200;

/** A Terraform plan is generated, and often larger. Reading it takes linear time. */
export const runbookTooLarge = (text: string): string | undefined =>
  text.length > MAX_RUNBOOK_CHARACTERS && !isTerraformJson(text)
    ? `a runbook file may have at most ${MAX_RUNBOOK_CHARACTERS} characters`
    : undefined;

/** Whether a file holds Kubernetes objects. A runbook may apply it, and it has the limits of any manifest. */
export const isManifestFile = (file: string, text: string): boolean =>
  /\.(?:ya?ml|json)$/i.test(file) && /(?:^|")apiVersion"?:/m.test(text) && /(?:^|")kind"?:/m.test(text);

/** The part of a text that is kept if it is refused at an offset. Nothing else has to search the rest for comments or credentials. */
export const excerptUpTo = (text: string, offset: number): string => text.slice(0, offset + EXCERPT).replace(/\S{1,200}$/, '');

/** For formats that are read line by line. */
export function lineTooLong(text: string): SyntaxProblem | undefined {
  for (let start = 0, end = 0; text.length - start > MAX_LINE_CHARACTERS; start = end + 1) {
    end = text.lastIndexOf('\n', start + MAX_LINE_CHARACTERS);
    if (end < start) return { message: `a line may have at most ${MAX_LINE_CHARACTERS} characters`, span: { start, end: start + 1 } };
  }
  return undefined;
}
