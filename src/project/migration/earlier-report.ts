/** Reads what the JSON report of premortem 0.10.0 says about accepted findings. That release knew both the old ids and those of today. */
import { parseInput } from '../../input/read/parse.js';
import { CommandError, errorWith } from '../../model/command-error.js';
import type { Bounds } from '../../model/concern.js';
import { type Json, listAt, numberAt, recordOf, recordsOf, stringOf, textAt } from '../../model/values.js';
import { locator } from '../../source/location.js';
import { readOwnFile } from '../discovery/files.js';

export interface Position {
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

/** A finding, and the entry that accepted it. */
export interface AcceptedFinding {
  readonly rule: string;
  readonly message: string;
  readonly at: Position;
  /** The id of the whole doubt, which needs no command beside it. */
  readonly doubt: string | undefined;
  /** The entries that accept it today. */
  readonly accept: readonly Bounds[];
  readonly entry: Position & { readonly by: string; readonly reason: string };
}

/** A loss of data that a toleration accepted. */
export interface ToleratedLoss {
  /** The file of the finding, whose configuration has the toleration. */
  readonly file: string;
  readonly reason: string;
  readonly target: string;
  readonly isEphemeral: boolean;
}

export interface EarlierReport {
  readonly accepted: readonly AcceptedFinding[];
  readonly losses: readonly ToleratedLoss[];
}

export const HOW_TO_REPORT = 'create it in this folder with premortem 0.10.0: premortem lint --fail-on error -f json -o REPORT';

const positionOf = (owner: Json): Position => ({
  file: textAt(owner, 'location.file') ?? '',
  line: numberAt(owner, 'location.line') ?? 0,
  column: numberAt(owner, 'location.column') ?? 0,
});

const acceptedFinding = (finding: Json, entry: Json): AcceptedFinding => ({
  rule: stringOf(finding.rule),
  message: stringOf(finding.message),
  at: positionOf(finding),
  doubt: textAt(finding, 'doubt'),
  accept: recordsOf(finding.accept),
  entry: { ...positionOf(entry), by: stringOf(entry.by), reason: stringOf(entry.reason) },
});

function lossesOf(finding: Json): ToleratedLoss[] {
  const { file } = positionOf(finding);
  const tolerated = recordsOf(finding.tolerated).filter(({ by }) => by === 'toleration');
  return tolerated.flatMap(({ target, reason }) => {
    const concern = recordsOf(finding.concerns).find((one) => listAt(one, 'targets').includes(target));
    const loss = textAt(concern ?? {}, 'predicted.dataLoss');
    return loss ? { file, reason: stringOf(reason), target: stringOf(target), isEphemeral: loss === 'ephemeral' } : [];
  });
}

/** Takes a report of `lint` or of `diff`. Throws a CommandError for any other file. */
export function readEarlierReport(file: string): EarlierReport {
  const text = readOwnFile(file);
  if (typeof text !== 'string') throw new CommandError(`cannot read the report ${file}: ${text.why}`, HOW_TO_REPORT);
  const { documents, problems, source } = parseInput({ file, text });
  if (problems.length > 0) throw errorWith(`cannot read the report ${file}`, problems, locator(new Map([[file, source]])));
  const report = recordOf(documents[0]);
  if (report.version !== 1 || !Array.isArray(report.suppressed ?? report.differences))
    throw new CommandError(`${file}:1:1: this is not a JSON report of lint or diff`, HOW_TO_REPORT);
  const suppressed = recordsOf(report.suppressed);
  const ofDiff = recordsOf(report.differences).flatMap(({ accepted }) => recordsOf(accepted));
  return {
    accepted: [
      ...suppressed.map((finding) => acceptedFinding(finding, recordOf(finding.suppression))),
      ...ofDiff.map((entry) => acceptedFinding(recordOf(entry.after), entry)),
    ],
    losses: [...recordsOf(report.findings), ...suppressed].flatMap(lossesOf),
  };
}
