/** Files that a user may pass as a plan or a dump, but that premortem does not read. */
import type { Parsed } from '../../input/read/fragment.js';
import { isLfsPointer, isTable, looksStructured } from '../../source/open.js';

const PLAN_FORMATS = 'a plan can be Markdown, CSV, TSV, .xlsx, a shell script, an Ansible playbook or a ChangePlan';
const AS_TEXT = 'save its steps as Markdown or CSV';
const AS_COMMANDS = 'write its commands as a shell script';

interface Format {
  readonly name: string;
  readonly remedy: string;
  readonly extension?: RegExp;
  /** Matches the start of the content, whatever the file is called. */
  readonly signature?: RegExp;
}

const FORMATS: readonly Format[] = [
  { name: 'a Word document', remedy: AS_TEXT, extension: /\.(?:doc[xm]?|dotx|rtf)$/i, signature: /^\{\\rtf/ },
  { name: 'a PDF document', remedy: AS_TEXT, extension: /\.pdf$/i, signature: /^%PDF-/ },
  { name: 'an office document', remedy: AS_TEXT, extension: /\.(?:od[tp]|pptx?|pages|wps|one|msg|eml)$/i },
  { name: 'a spreadsheet in an unsupported format', remedy: 'save it as .xlsx or CSV', extension: /\.(?:xlsb?|xltx?|f?ods|numbers|et)$/i },
  { name: 'a page in an unsupported markup', remedy: AS_TEXT, extension: /\.(?:html?|mht(?:ml)?|adoc|asciidoc|rst|wiki|ipynb)$/i },
  {
    name: 'a Terraform configuration or binary plan',
    remedy: 'save the output of terraform show -json PLAN',
    extension: /(?:\.tf|\.tofu|tfplan)$/i,
  },
  { name: 'a PowerShell script', remedy: AS_COMMANDS, extension: /\.psm?1$/i, signature: /^#!.*\bpwsh\b/ },
  { name: 'a Windows batch file', remedy: AS_COMMANDS, extension: /\.(?:bat|cmd)$/i },
  { name: 'a Python script', remedy: AS_COMMANDS, extension: /\.py$/i, signature: /^#!.*\bpython/ },
  {
    name: 'a program in an unsupported language',
    remedy: AS_COMMANDS,
    extension: /\.(?:rb|pl|[cm]?js|ts|go|groovy|fish|exp)$/i,
    signature: /^#!\s*\//,
  },
  { name: 'an archive', remedy: 'unpack it, or if it is a workbook, name it .xlsx', extension: /\.(?:zip|tar|t?gz|xz|bz2|zst|7z|rar)$/i },
];

const describe = (format: Format | undefined): string | undefined => format && `it is ${format.name}: ${format.remedy} (${PLAN_FORMATS})`;

/** Why a file that no reader accepts cannot be read, if its format is known. The content is never quoted. */
export const unsupportedFormat = (file: string, text: string): string | undefined =>
  describe(
    FORMATS.find(({ extension }) => extension?.test(file)) ??
      (isZip(text) ? FORMATS.at(-1) : FORMATS.find(({ signature }) => signature?.test(text.slice(0, 200)))),
  );

/** Office documents are ZIP archives, which must not reach a text reader even if they are named like its files. */
export const isZip = (text: string): boolean => text.startsWith('PK\u0003\u0004');

/** Adds the supported formats to the syntax error of a file that does not look like YAML or JSON at all. */
export function withSupportedFormats(parsed: Parsed): Parsed {
  const { text } = parsed.source;
  if (looksStructured(text) || isTable(text) || isLfsPointer(text) || parsed.documents.length > 0) return parsed;
  const label = `${PLAN_FORMATS}; the file extension selects the format`;
  return {
    ...parsed,
    problems: parsed.problems.map((finding) => {
      const [first, ...others] = finding.evidence;
      return { ...finding, evidence: [{ ...first, label }, ...others] };
    }),
  };
}
