/** Writes answers into the answers file of a runbook, and keeps everything else in it. */
import { answerValue } from '../../model/answer.js';
import type { Answer, RunbookReading } from '../../model/reading.js';
import { parseYaml } from '../../source/yaml/parse.js';
import type { Change } from './change.js';
import { eolOf } from './edit.js';
import { yamlFlow } from './write.js';

export interface AnswerEntry {
  readonly key: string;
  readonly answer: Answer;
  /** One line for the people who read the file. */
  readonly comment: string;
}

const HEADER = '# Answers to the guesses in the runbook beside this file, written by premortem review.\n';

function withEntry(file: string, text: string, { key, answer, comment }: AnswerEntry): string {
  const value = yamlFlow(answerValue(answer));
  const { source, documents } = parseYaml(file, text);
  const [document] = documents;
  if (typeof document === 'object' && document !== null && key in document) {
    const [name, old] = [source.locate(`/0/${key}`, true), source.locate(`/0/${key}`)];
    return `${text.slice(0, name.end)}: ${value}${text.slice(old.end)}`;
  }
  const end = eolOf(text);
  return `${text}${text === '' || text.endsWith('\n') ? '' : end}${key}: ${value} # ${comment}${end}`;
}

/** Undefined if the file is written in a style that entries cannot be added to, such as one flow mapping. */
export function answersChange({ file, text }: RunbookReading['answers'], entries: readonly AnswerEntry[]): Change | undefined {
  const after = entries.reduce((edited, entry) => withEntry(file, edited, entry), text ?? HEADER);
  const { problems, documents } = parseYaml(file, after);
  return problems.length > 0 || documents.length !== 1 ? undefined : { file, before: text, after };
}
