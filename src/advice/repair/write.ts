/** Strings that are safe as plain YAML scalars: they cannot be read as a number, flow syntax or a comment. */
const PLAIN = /^[\w./][\w./@+:-]*( [\w./@+:()-]+)*$/;
const WORDS = /^(true|false|null|yes|no|on|off|y|n|~|\.inf|\.nan|[\d.]+e-\d+)$/i;
/** Control characters, line separators and noncharacters that JSON leaves as they are, and that YAML refuses or editors hide. */
const UNPRINTABLE = /[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]/g;

/** A plain scalar if that is safe, otherwise a JSON string, which is valid YAML. */
export function yamlString(text: string): string {
  const plain = PLAIN.test(text) && !WORDS.test(text) && !/:( |$)/.test(text) && !/^[-+.\d][\d._eExXoOa-fA-F+]*$/.test(text);
  return plain ? text : JSON.stringify(text).replace(UNPRINTABLE, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

/** Plain data in YAML flow style: `{ least: 2m, most: 5m }`. */
export function yamlFlow(value: unknown): string {
  if (typeof value === 'string') return yamlString(value);
  if (Array.isArray(value)) return `[${value.map(yamlFlow).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return String(value);
  const entries = Object.entries(value).map(([key, inner]) => `${yamlString(key)}: ${yamlFlow(inner)}`);
  return entries.length === 0 ? '{}' : `{ ${entries.join(', ')} }`;
}

/** An object as the unindented lines of a block mapping, with values in flow style. */
export const yamlLines = (object: Readonly<Record<string, unknown>>): string[] =>
  Object.entries(object).map(([key, value]) => `${yamlString(key)}: ${yamlFlow(value)}`);

/** The same as one line of JSON, with spaces. */
export function jsonFlow(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(jsonFlow).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const entries = Object.entries(value).map(([key, inner]) => `${JSON.stringify(key)}: ${jsonFlow(inner)}`);
  return entries.length === 0 ? '{}' : `{ ${entries.join(', ')} }`;
}

export const listItem = (lines: readonly string[]): string[] => lines.map((line, index) => (index === 0 ? '- ' : '  ') + line);
