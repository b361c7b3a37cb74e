import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { ignoreInConfig, ignoreInDocument } from '../../../src/advice/repair/suppress.js';
import { withoutComment, withoutEntry } from '../../../src/advice/repair/remove-suppression.js';
import { openText } from '../../../src/source/open.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { readConfig } from '../../../src/input/read/config.js';
import { suppressionsOf } from '../../../src/input/read/suppressions.js';

const suppress = suite('writing suppressions');
const ignore = {
  rule: 'dns/no-lameduck',
  target: 'shop/web from outside',
  reason: 'known: "old" #1',
  owner: 'team a',
  ticket: 'OPS-1',
  until: '2027-01-31',
};

const CONFIGS: Readonly<Record<string, string | undefined>> = {
  none: undefined,
  empty: '',
  without: '# ours\nfailOn: warning # strict\n',
  'no final newline': 'failOn: warning',
  with: 'ignores:\n  # the first\n  - rule: etcd/quorum-lost   # for now\n    reason: x\nfailOn: error\n',
  'an existing entry in flow style': 'ignores:\n- { rule: etcd/quorum-lost, reason: x }\n',
  'an empty list': 'ignores: [] # none\nfailOn: error\n',
  windows: 'failOn: error\r\nignores:\r\n  - rule: etcd/quorum-lost\r\n    reason: x\r\n',
};

for (const [what, text] of Object.entries(CONFIGS)) {
  suppress(`adds an ignore entry to a configuration: ${what}`, () => {
    const before = text === undefined ? undefined : openText('premortem.yaml', text);
    const after = ignoreInConfig(before?.source, ignore);
    assert.type(after, 'string');
    const { config, findings } = readConfig(parseInput({ file: 'premortem.yaml', text: after as string }));
    assert.equal(findings, [], after as string);
    const old = (before?.documents[0] as { ignores?: unknown[] } | undefined)?.ignores ?? [];
    assert.equal(config.ignores, [...old, ignore], after as string);
    for (const line of (text ?? '').split('\n').filter((one) => !one.startsWith('ignores: []')))
      assert.ok((after as string).includes(line), line);
  });
}

suppress('a configuration in flow style is not edited', () => {
  assert.match(JSON.stringify(ignoreInConfig(openText('c.yaml', '{ failOn: error }').source, ignore)), /manually/);
});

suppress('adds an ignore comment above its line, which is parsed back', () => {
  const text = 'spec:\n  steps:\n    - id: a\n      mode: abrupt # x\n';
  const { source, syntax } = openText('plan.yaml', text);
  const edit = ignoreInDocument(source, syntax, text.indexOf('abrupt'), { ...ignore, reason: 'known' });
  assert.ok('start' in edit);
  const after = text.slice(0, edit.start) + edit.text + text.slice(edit.end);
  assert.is(
    after.split('\n')[3],
    '      # premortem-ignore: dns/no-lameduck target="shop/web from outside" until=2027-01-31 owner="team a" ticket=OPS-1 -- known',
  );
  const { suppressions, findings } = suppressionsOf(parseInput({ file: 'plan.yaml', text: after }));
  assert.equal(findings, []);
  assert.equal(
    suppressions.map(({ rules, reason, owner, line }) => ({ rules, reason, owner, line })),
    [{ rules: ['dns/no-lameduck'], reason: 'known', owner: 'team a', line: 5 }],
  );
  assert.ok('trouble' in ignoreInDocument(openText('p.json', '{"a": 1}').source, 'json', 3, ignore));
});

for (const [what, text] of Object.entries(CONFIGS)) {
  suppress(`removing the ignore entry restores the configuration: ${what}`, () => {
    const after = ignoreInConfig(text === undefined ? undefined : openText('premortem.yaml', text).source, ignore) as string;
    const { source, documents } = openText('premortem.yaml', after);
    const last = (documents[0] as { ignores: unknown[] }).ignores.length - 1;
    const back = withoutEntry(source, { file: 'premortem.yaml', pointer: `/0/ignores/${last}/rule` });
    assert.type(back, 'string');
    // An empty list is not rewritten, and the last line gets a line break.
    const was = (text || 'ignores: []\n').replace('ignores: [] # none\n', '').replace(/^failOn: warning$/, 'failOn: warning\n');
    assert.is(back, was);
  });
}

suppress('removes the first of several ignore entries together with its comment', () => {
  const text = 'ignores:\n  # for now\n  - rule: a/b\n    reason: x\n  # later\n  - rule: c/d\n    reason: y\n';
  const back = withoutEntry(openText('c.yaml', text).source, { file: 'c.yaml', pointer: '/0/ignores/0/rule' });
  assert.is(back, 'ignores:\n  # later\n  - rule: c/d\n    reason: y\n');
  assert.match(
    JSON.stringify(
      withoutEntry(openText('c.yaml', '{ ignores: [ { rule: a/b, reason: x } ] }').source, {
        file: 'c.yaml',
        pointer: '/0/ignores/0/rule',
      }),
    ),
    /manually/,
  );
});

suppress('removes a standalone ignore comment with its line, and a trailing one alone', () => {
  for (const [text, back] of [
    ['a: 1\n  # premortem-ignore: a/b -- known\nb: 2\n', 'a: 1\nb: 2\n'],
    ['a: 1\r\n# premortem-ignore: a/b -- known\r\nb: 2\r\n', 'a: 1\r\nb: 2\r\n'],
    ['a: 1  # premortem-ignore: a/b -- known\nb: 2\n', 'a: 1\nb: 2\n'],
    ['b: 2\n# premortem-ignore: a/b -- known', 'b: 2\n'],
  ] as const) {
    const parsed = parseInput({ file: 'p.yaml', text });
    const [one] = suppressionsOf(parsed).suppressions;
    const edit = withoutComment(parsed.source, one!.place)!;
    assert.is(text.slice(0, edit.start) + edit.text + text.slice(edit.end), back);
  }
});

suppress.run();
