/** The only use of micromark. The build loads this module on its first call, so it has just a default export. */
import { parse, postprocess, preprocess } from 'micromark';
import { gfm } from 'micromark-extension-gfm';

/** Only blocks are needed, and resolving emphasis and links can take quadratic time. */
const INLINE = [
  'attention',
  'autolink',
  'characterReference',
  'codeText',
  'definition',
  'htmlText',
  'labelEnd',
  'labelStartImage',
  'labelStartLink',
];

export default function tokenize(text: string, html: boolean): ReturnType<typeof postprocess> {
  const extensions = [{ flow: gfm().flow, disable: { null: html ? INLINE : [...INLINE, 'htmlFlow', 'codeIndented'] } }];
  return postprocess(
    parse({ extensions })
      .document()
      .write(preprocess()(text, undefined, true)),
  );
}
