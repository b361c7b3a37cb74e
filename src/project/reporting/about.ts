import { describe } from '../../engine/judge/rule/describe.js';
import type { Rule } from '../../engine/judge/rule/rule.js';
import { INPUT_RULES } from '../../model/input-rules.js';
import type { ToolInfo } from '../../report/reporter.js';
import { VERSION } from '../version.js';

/** The tool's version and rule descriptions, for reports that include them. */
export function toolMetadata(rules: readonly Rule[]): ToolInfo {
  return {
    version: VERSION,
    rule: (id) => {
      const rule = rules.find((one) => one.id === id);
      return rule ? describe(rule) : INPUT_RULES.find((one) => one.id === id);
    },
  };
}

/** Adds the style and script of the HTML report to the tool's metadata. They are loaded only for that format. */
export async function withHtmlAssets(about: ToolInfo, format: string): Promise<ToolInfo> {
  return format === 'html' ? { ...about, page: (await import('premortem:page')).default } : about;
}
