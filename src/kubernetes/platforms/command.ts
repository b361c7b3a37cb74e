/** A command that carries out a part of a step, independent of the language in which it is printed. */
import type { Appliance } from '../balancers/vendor.js';
import type { ActionStep } from '../../model/plan.js';
import type { Site } from '../../model/site.js';
import { shellWord } from '../../model/shell-words.js';

/** Noncharacters that stand for the current node's name and address, until a language replaces them by a word or a variable. */
export const NODE = '\uFDE0';
export const ADDRESS = '\uFDE1';
/** Stands for the boot IDs that were recorded before a reboot, inside double quotes. */
export const OLD_BOOT_IDS = '\uFDE2';

export interface Command {
  /** An instruction without a full stop: `Drain NODE`. */
  readonly title: string;
  /** POSIX shell. Empty if a manual command has none. */
  readonly text: string;
  /** The host on which it runs as root: `NODE` or a name. Without it, it runs on the operator's machine. */
  readonly host?: string;
  /** The load balancer in whose shell it runs. */
  readonly appliance?: Appliance;
  /** It is repeated until it succeeds, for at most this many seconds. */
  readonly timeout?: number;
  /** The plan continues after the timeout. */
  readonly mayTimeOut?: true;
  /** `record` keeps the output, and `compare` succeeds once the output differs from it. */
  readonly bootId?: 'record' | 'compare';
  /** It takes the host down, which may break the connection. `reboot`: it does nothing else. */
  readonly disconnects?: 'reboot' | 'other';
  /** The operator does it by hand, because the input does not show how. `text` is then only a hint. */
  readonly manual?: true;
  /** The step that it performs, if a reader cannot tell from the text. */
  readonly declares?: ActionStep;
  /** The command that reverts it. It must be harmless if this one has not run. */
  readonly undo?: Command;
  /** Names what it leaves stopped, moved or disabled. An abort runs `undo`, until a command releases that. */
  readonly holds?: string;
  /** The start of the names that it releases. */
  readonly releases?: string;
  /** Replaces it in a rollback that no operator watches. */
  readonly unattended?: Command;
  readonly drains?: true;
  /** A script defines a function of this name for it, which takes the node. */
  readonly helper?: string;
  /** It is no step of the plan, so `lint` is told to skip it. */
  readonly isPrecaution?: true;
  /** It only marks a place for the user's own commands. */
  readonly isPlaceholder?: true;
}

/** The timeout of a wait in seconds, unless its step may take longer. Our own choice, stated in docs/fix.md. */
const DEFAULT_TIMEOUT = 900;

export const timeoutOf = ({ duration }: Pick<ActionStep, 'duration'>): number =>
  Math.max(DEFAULT_TIMEOUT, 60 * Math.ceil((duration?.most ?? 0) / 30_000));

/** The same as a flag of kubectl or talosctl. */
export const timeoutFlag = (step: Pick<ActionStep, 'duration'>): string => `--timeout=${timeoutOf(step) / 60}m`;

/** Whether a text needs a shell: it has operators, expansions or assignments, and is not only a program with arguments. */
export const needsShell = (text: string): boolean => /^\w+=|[;&|<>$`(*~#\n]/.test(text.replace(/'[^']*'|"[^"$`\\]*"/g, ''));

const usesNode = (text = ''): boolean => text.includes(NODE) || text.includes(ADDRESS);

/** Whether a command is run for each node of its step, and not once. */
export const isPerNode = ({ title, text, host, manual, isPlaceholder }: Command): boolean =>
  usesNode(text) || usesNode(host) || ((manual ?? isPlaceholder) === true && usesNode(title));

/** A step that is left to the operator. */
export const byHand = (step: ActionStep, title: string, text = ''): Command => ({ title, text, manual: true, declares: step });

export const addressOf = ({ addresses }: Site, node: string): string => addresses.find(([name]) => name === node)?.[1] ?? node;

/** The address of `host`, which is `NODE` or a name, as a word of a command. */
export const addressWord = (site: Site, host: string): string => (host === NODE ? ADDRESS : shellWord(addressOf(site, host)));

/** The PATH of sudo lacks these folders on the RHEL family and SLES (https://github.com/k3s-io/k3s/issues/10175). */
export const withLocalPath = (text: string): string => (text.startsWith('/') ? text : `PATH=$PATH:/usr/local/bin:/opt/bin ${text}`);
