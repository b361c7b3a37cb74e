/** The commands that carry out a plan's steps, before they are printed as a shell script, a playbook or a document. */
import type { Appliance } from '../balancers/vendor.js';
import type { ActionStep } from '../../model/plan.js';
import type { Site } from '../../model/site.js';
import { shellWord } from '../../model/shell-words.js';

/** Placeholders (Unicode noncharacters) for the current node's name and address. Printing replaces them with a value or a variable. */
export const NODE = '\uFDE0';
export const ADDRESS = '\uFDE1';
/** A placeholder, used inside double quotes in a command, for the boot IDs that were recorded before a reboot. */
export const OLD_BOOT_IDS = '\uFDE2';

export interface Command {
  /** An instruction without a full stop: `Drain NODE`. */
  readonly title: string;
  /** The command line, in POSIX shell. May be empty for a manual command. */
  readonly text: string;
  /** The same command on several lines, for a diff that a person reviews. */
  readonly multilineText?: string;
  /** The host on which the command runs as root: `NODE` or a name. By default, it runs on the operator's machine. */
  readonly host?: string;
  /** The call of ssh for the shell word of that host, if the user's runbook has its own. */
  readonly login?: (host: string) => string;
  /** The load balancer in whose shell the command runs. */
  readonly appliance?: Appliance;
  /** The command is retried until it succeeds, for at most this many seconds. */
  readonly timeout?: number;
  /** Set if the procedure continues, instead of failing, when this command times out. */
  readonly mayTimeOut?: true;
  /** For a command that prints a boot ID: `record` saves the ID, and `compare` succeeds once the ID has changed. */
  readonly bootId?: 'record' | 'compare';
  /** For a reboot under a condition: if the `probe` prints the recorded boot ID, the host stays up, and the `wait` ends at once. */
  readonly mayStayUp?: 'probe' | 'wait';
  /** The user's own command, which runs in a Bash of its own unless it is a plain call. */
  readonly isTyped?: true;
  /** The command takes its host down, which may break the connection. `reboot`: it does nothing but reboot. */
  readonly disconnects?: 'reboot' | 'other';
  /** The operator acts by hand, because the input does not determine a command. `text` is then only a hint. */
  readonly manual?: true;
  /** The plan step that the command performs, stated for cases in which parsing the generated command line would not reveal it. */
  readonly declares?: ActionStep;
  /** The reverse command, which must be harmless if this command has not run. */
  readonly undo?: Command;
  /** A name for what the command leaves stopped, moved or disabled. An abort runs `undo` until another command releases the name. */
  readonly holds?: string;
  /** A check that fails if somebody else has done what `undo` would revert. It must pass before anything holds that name. */
  readonly precondition?: Command;
  /** For such a check: the name that the checked command holds. */
  readonly guards?: string;
  /** Cancels the rollback of each earlier command whose `holds` name has this prefix, because this command restores that state. */
  readonly releases?: string;
  /** The command to use instead in an unattended rollback. */
  readonly unattended?: Command;
  readonly drains?: true;
  /** The name of the shell function that wraps the command in a script, and takes the node as its argument. */
  readonly helper?: string;
  /** The command is not a step of the plan, so `lint` is told to skip it. */
  readonly isPrecaution?: true;
  /** The command only marks a place for the user's own commands. */
  readonly isPlaceholder?: true;
}

/** The timeout of a wait in seconds, unless its step may take longer. Our own choice, stated in docs/reference/fix.md. */
const DEFAULT_TIMEOUT = 900;

export const timeoutOf = ({ duration, delay = 0 }: Pick<ActionStep, 'duration' | 'delay'>): number =>
  Math.max(DEFAULT_TIMEOUT, 60 * Math.ceil((duration?.most ?? 0) / 30_000)) + 60 * Math.round(delay / 60_000);

/** The timeout of a step as a flag of kubectl or talosctl. */
export const timeoutFlag = (step: Pick<ActionStep, 'duration'>): string => `--timeout=${timeoutOf(step) / 60}m`;

/** Whether a text needs a shell: it has operators, expansions or assignments, and is not only a program with arguments. */
export const needsShell = (text: string): boolean => /^\w+=|[;&|<>$`(*~#\n]/.test(text.replace(/'[^']*'|"[^"$`\\]*"/g, ''));

const usesNode = (text = ''): boolean => text.includes(NODE) || text.includes(ADDRESS);

/** Whether a command is run for each node of its step, and not once. */
export const isPerNode = ({ title, text, host, manual, isPlaceholder }: Command): boolean =>
  usesNode(text) || usesNode(host) || ((manual ?? isPlaceholder) === true && usesNode(title));

/** The commands, each after its precondition. */
export const withPreconditions = (commands: readonly Command[]): Command[] =>
  commands.flatMap((command) => (command.precondition ? [command.precondition, command] : [command]));

/** Builds an instruction for a step that a person must perform manually. */
export const manualStep = (step: ActionStep, title: string, text = ''): Command => ({ title, text, manual: true, declares: step });

export const addressOf = ({ addresses }: Site, node: string): string => addresses.find(([name]) => name === node)?.[1] ?? node;

/** The shell-quoted address of a host, or the address placeholder if `host` is the placeholder for the current node. */
export const quotedAddress = (site: Site, host: string): string => (host === NODE ? ADDRESS : shellWord(addressOf(site, host)));

/** Adds the directories that the PATH of sudo lacks on the RHEL family and SLES (https://github.com/k3s-io/k3s/issues/10175). */
export const withLocalPath = (text: string): string => (text.startsWith('/') ? text : `PATH=$PATH:/usr/local/bin:/opt/bin ${text}`);

/** A file name for a backup, which a shell expands to another one in each run, so that no backup is overwritten. */
export const BACKUP_FILE = '"before-change-$(date -u +%Y%m%dT%H%M%SZ)-$$.db"';
