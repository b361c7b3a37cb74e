import type { Masked, Masker } from '../model/masked.js';
import type { RuleDescription } from '../model/rule-description.js';
import type { Location } from '../source/source.js';
import type { Colour } from './text/paint.js';
import type { Finding } from '../model/finding.js';
import type { Report } from '../model/report.js';
import type { Place } from '../model/place.js';

/** How a reporter sees sources: it asks for a place's location, and for a line of text to show. */
export interface Sources {
  readonly locate: (place: Place) => Location;
  /**
   * Line `n` (1-based) of a file without its line end; undefined where there is none, or where the file holds secrets that must not be
   * printed.
   */
  readonly line: (file: string, n: number) => string | undefined;
  /** As `line`, for an earlier or later text of one of these files. */
  readonly linesOfVersion?: (file: string, text: string) => (n: number) => string | undefined;
  /** Masks the credentials of these files in a text or in plain data. The report and `line` are masked already. */
  readonly mask?: Masker;
  /** A simulated mitigation (`Counterfactual.change`) or the repair of a mistake (its key) as edits of the input. Empty if it edits no file, or would print a secret. */
  readonly repairs?: (plan: string, cluster: string, change: string) => readonly Replacement[];
  /** Where to show a finding in a pull request: on a changed line if possible. Defaults to its primary location. */
  readonly spot?: (evidence: Finding['evidence']) => Location;
  /** A command of premortem, such as `fix`, with the arguments that make it read the same input, or else the cluster in these files. */
  readonly withArguments?: (command: string, clusterFiles?: readonly string[]) => string;
}

/** A command to suggest, which acts on what was reported. */
export function suggestedCommand(command: string, { withArguments, mask }: Sources, clusterFiles?: readonly string[]): string {
  const whole = withArguments?.(command, clusterFiles) ?? command;
  return `premortem ${mask?.(whole) ?? whole}`;
}

/** A location with the columns that it has in the lines of `Sources.line`, whose masks differ in length from what they hide. */
export const asQuoted = (location: Location): Location => ({ ...location, ...location.inQuote });

/** A range of a file and its new text. The range of an insertion is empty. */
export interface Replacement {
  readonly location: Location;
  readonly text: string;
}

/** What the terminal can show. Decided once, in `cli/`. */
export interface DisplayOptions {
  readonly colour: Colour;
  readonly unicode: boolean;
  readonly columns: number;
  /** Print the full `pretty` report instead of the summary. */
  readonly verbose?: boolean;
}

/** The description of a rule, independent of its findings. */
export type RuleText = Pick<RuleDescription, 'id' | 'confidence' | 'what' | 'why' | 'fix' | 'sources'>;

/** What an HTML page is shown with: its style and its script, and the hashes by which a content security policy lets them in. */
export interface Page {
  readonly script: string;
  readonly scriptHash: string;
  readonly style: string;
  readonly styleHash: string;
}

/** What is known of the tool itself, for formats that carry it. */
export interface ToolInfo {
  readonly version: string;
  /** Undefined for a rule that no longer exists. */
  readonly rule: (id: string) => RuleText | undefined;
  /** Where an HTML page is asked for. */
  readonly page?: Page;
  /** Characters that Markdown may take; absent: as many as a comment may have. */
  readonly room?: number;
}

/** Formats a report. Pure: the same report and options give the same bytes. */
export type Reporter = (report: Masked<Report>, sources: Sources, look: DisplayOptions) => string;

/** One that also carries the tool's version and what its rules mean. */
export type FullReporter = (report: Masked<Report>, sources: Sources, look: DisplayOptions, about: ToolInfo) => string;

/** For text that does not go to a terminal. */
export const PLAIN_DISPLAY: DisplayOptions = { colour: false, unicode: false, columns: 100 };

/** Caches `locate`, which may read a large file and is called repeatedly for the same places. */
export function cacheLocations(sources: Sources): Sources {
  const known = new Map<string, Location>();
  return {
    ...sources,
    locate: (place) => {
      const key = `${place.file}\0${place.pointer}\0${place.key ?? false}`;
      return known.getOrInsertComputed(key, () => sources.locate(place));
    },
  };
}
