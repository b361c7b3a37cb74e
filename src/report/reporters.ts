import type { FullReporter } from './reporter.js';

const loaders = {
  concise: async () => (await import('./formats/concise.js')).concise,
  json: async () => (await import('./formats/json.js')).json,
  sarif: async () => (await import('./formats/sarif.js')).sarif,
  junit: async () => (await import('./formats/junit.js')).junit,
  github: async () => (await import('./formats/github.js')).github,
  markdown: async () => (await import('./formats/markdown.js')).markdown,
  html: async () => (await import('./formats/html.js')).html,
  gitlab: async () => (await import('./formats/gitlab.js')).gitlab,
  ticket: async () => (await import('./formats/ticket.js')).ticket,
} as const satisfies Readonly<Record<string, () => Promise<FullReporter>>>;

export type Format = keyof typeof loaders;

/** The formats of `lint`, each loaded on demand. The default, `pretty`, is loaded with the command. */
export const reporters: Readonly<Record<Format, () => Promise<FullReporter>>> = loaders;

export const FORMATS: readonly string[] = ['pretty', ...Object.keys(reporters)];

/** The formats that open with what an approver needs. */
export const PAGE_FORMATS = ['ticket', 'markdown', 'html'] as const;
export type PageFormat = (typeof PAGE_FORMATS)[number];

export const isPageFormat = (name: string | undefined): name is PageFormat => PAGE_FORMATS.some((format) => format === name);

export function isFormat(name: string): name is Format {
  return Object.hasOwn(reporters, name);
}
