/** Reads the file beside a runbook that holds the user's answers to its guesses. */
import { parseAnswer } from '../../model/answer.js';
import { token } from '../../model/place.js';
import type { Answer } from '../../model/reading.js';
import { parseYaml } from '../../source/yaml/parse.js';
import { RunbookError } from '../runbook.js';

export const answersFileOf = (runbook: string): string => `${runbook}.answers.yaml`;

/** The answers by key. Throws a RunbookError for an invalid file. */
export function readAnswers(file: string, text: string): ReadonlyMap<string, Answer> {
  if (!/^\s*[^\s#]/m.test(text)) return new Map();
  const { source, documents, problems } = parseYaml(file, text);
  const [problem] = problems;
  if (problem) throw new RunbookError({ file, ...problem.span }, problem.message);
  const document = documents[0] ?? {};
  if (documents.length > 1 || typeof document !== 'object' || Array.isArray(document))
    throw new RunbookError({ file, ...source.locate('/0') }, 'expected one mapping from the keys of guesses to answers');
  return new Map(
    Object.entries(document).map(([key, value]: [string, unknown]) => {
      const answer = parseAnswer(value);
      if ('problem' in answer) throw new RunbookError({ file, ...source.locate(`/0/${token(key)}`) }, answer.problem);
      return [key, answer];
    }),
  );
}
