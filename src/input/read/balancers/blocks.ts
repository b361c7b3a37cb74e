/** The configuration of a load balancer, in the form in which `diff` accounts for each edited line of any vendor. */
import { below, type Place } from '../../../model/place.js';
import { isList, isRecord } from '../../../model/values.js';
import type { Statement } from '../../../source/conf/statement.js';
import type { HostAndPort } from '../endpoint.js';
import type { Parsed } from '../fragment.js';

/** A setting with which no client is served: by any server, by one that expects TLS, or by an API server. */
export interface Breakage {
  readonly breaks: 'any' | 'tls' | 'api';
  readonly reason: string;
}

/** `used`: the inventory has all that the setting does to the clients. The effect of an `unknown` setting is a doubt. */
export type Account = 'used' | 'unknown' | { readonly irrelevant: string } | Breakage;

export const IRRELEVANT = {
  label: { irrelevant: 'a description or metadata' },
  logs: { irrelevant: 'logs and statistics' },
  spread: { irrelevant: 'it only spreads clients over working members' },
  tuning: { irrelevant: 'tuning that refuses no client' },
} as const;

export const PROXY_HEADER: Breakage = { breaks: 'api', reason: 'sends a PROXY header, which an API server does not accept' };

export interface Setting {
  readonly name: string;
  /** For comparison only, because it may hold a credential. */
  readonly value: string;
  readonly place: Place;
  readonly account: Account;
}

/** Why a program refuses, or may refuse, its whole configuration. */
export interface LoadProblem {
  readonly reason: string;
  /** Tells problems with the same reason apart. It is never printed. */
  readonly value?: string;
  readonly place: Place;
  readonly isCertain: boolean;
}

/** A section or an object. */
export interface Block {
  readonly title: string;
  readonly place: Place;
  readonly settings: readonly Setting[];
  /** The titles of the blocks that it refers to. */
  readonly uses?: readonly string[];
  /** It applies to every application of the device. */
  readonly isShared?: boolean;
  /** All of its sockets. The inventory has only one. */
  readonly listeners?: readonly HostAndPort[];
  /** The virtual IPs that it assigns to a host. */
  readonly holds?: readonly string[];
}

/** What one process or appliance loads. */
export interface Device {
  readonly blocks: readonly Block[];
  readonly problems: readonly LoadProblem[];
}

/** What the `blocks.ts` of a balancer exports. It skips the files of other vendors. */
export type BlockReader = (files: readonly Parsed[]) => Device[];

export const OCTET = String.raw`(?:25[0-5]|2[0-4]\d|1?\d?\d)`;
export const IPV4 = String.raw`${OCTET}(?:\.${OCTET}){3}`;

export type AccountTable = readonly (readonly [RegExp, Account])[];

export const accountIn = (table: AccountTable, text: string): Account | undefined => table.find(([pattern]) => pattern.test(text))?.[1];

/** Matches a whole text against any of the patterns, of which each line of the template holds one. */
export function forms(template: TemplateStringsArray, ...parts: readonly string[]): RegExp {
  const lines = String.raw(template, ...parts).split('\n');
  return new RegExp(`^(?:${lines.map((line) => line.trim()).join('|')})$`, 's');
}

/** A scalar or an empty object, with the keys that lead to it. */
export interface Leaf {
  readonly keys: readonly string[];
  readonly value: string;
  readonly place: Place;
}

export function leavesOf(value: unknown, place: Place, keys: readonly string[] = []): Leaf[] {
  if (isList(value)) return value.flatMap((item, index) => leavesOf(item, below(place, index), keys));
  if (!isRecord(value)) return [{ keys, value: String(value), place }];
  const leaves = Object.keys(value)
    .sort()
    .flatMap((key) => leavesOf(value[key], below(place, key), [...keys, key]));
  return leaves.length > 0 ? leaves : [{ keys, value: '', place }];
}

export interface PlacedStatement {
  readonly keyword: string;
  /** Its words, separated by single spaces. */
  readonly text: string;
  /** The keyword of the enclosing statement. */
  readonly context: string;
  readonly place: Place;
  readonly body: readonly PlacedStatement[];
}

function placed(statements: readonly Statement[], above: Place, context: string): PlacedStatement[] {
  return statements.map(({ name, words, body = [] }) => {
    const keyword = words[0].value;
    const place = below(above, name);
    return { keyword, text: words.map(({ value }) => value).join(' '), context, place, body: placed(body, place, keyword) };
  });
}

export const statementsOf = ({ file, documents: [statements = []] }: Parsed): PlacedStatement[] =>
  placed(statements as readonly Statement[], { file, pointer: '/0' }, '');

export const withNested = (statement: PlacedStatement): PlacedStatement[] => [statement, ...statement.body.flatMap(withNested)];

/** The patterns of the table match `CONTEXT: TEXT`. */
export function settingFrom(table: AccountTable, { keyword, text, context, place }: PlacedStatement): Setting {
  const value = `${context}: ${text}`;
  return { name: keyword, value, place, account: accountIn(table, value) ?? 'unknown' };
}
