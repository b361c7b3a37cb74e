import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, premortem } from '../cli/premortem.js';
import { CLUSTER_FILES, SCRIPTS } from './first-run.js';
import { long, longExcept } from '../long.js';

const test = suite('the first report of a new user');

const TWO_SCREENS = 60;
const HEADING = /^(?:error|warning)\[[^\]]+\]/gm;

function firstRun(script: string, ...variants: string[][]): string[] {
  const { folder, remove } = folderWith({ ...CLUSTER_FILES, 'reboot.sh': script });
  try {
    assert.is(premortem(['init'], { cwd: folder }).status, 0);
    return variants.map((flags) => {
      const { status, stdout } = premortem(['lint', 'reboot.sh', ...Object.keys(CLUSTER_FILES), ...flags], { cwd: folder });
      assert.is(status, 1, stdout);
      return stdout;
    });
  } finally {
    remove();
  }
}

for (const [name, script] of Object.entries(SCRIPTS))
  longExcept(test, ['with commands of'])(`a script ${name} gets two screens that open with the causes of the DNS outage`, () => {
    const [text] = firstRun(script, []);
    const lines = text.trimEnd().split('\n');
    assert.ok(lines.length <= TWO_SCREENS, text);

    const [, lead, ...further] = text.split(/^(?=(?:error|warning)\[)/m);
    assert.match(lead, /^error\[outage\/dns-resolution\][^]*\n {2}Why:\n[^]*\n {2}Permanent fix /);
    const firstScreen = lines.slice(0, 24).join(' ').replaceAll(/\s+/g, ' ');
    for (const cause of ['without closing its connections', 'no HTTP/2 health check', 'Action On Service Down', 'both CoreDNS replicas'])
      assert.match(firstScreen, cause);

    const whole = text.replaceAll(/\s+/g, ' ');
    for (const remedy of ['set Action On Service Down to Reject', 'move CoreDNS to workers', 'kubernetes#87615', 'upgrade kubelets to'])
      assert.match(whole, remedy);

    assert.ok(further.length >= 2);
    for (const concern of further)
      assert.ok(concern.split(/\n(?:\n| {2}(?:Why|Fix|Permanent fix))|\n$/)[0].split('\n').length <= 2, concern);
    const count = (severity: string) => text.match(HEADING)!.filter((heading) => heading.startsWith(severity)).length;
    assert.match(text, new RegExp(`^${count('error')} errors?, ${count('warning')} warnings?[,;]`, 'm'));
    assert.match(text, /^More: --verbose .* accept a risk\.\nNext: premortem fix --mitigate reboot.sh dump.json budgets.json bigip.conf$/m);
  });

long(test)('--verbose has every concern, and the entries that accept them', () => {
  const [text, whole] = firstRun(SCRIPTS['with a drain'], ['--no-mitigations'], ['--no-mitigations', '--verbose']);
  assert.equal(whole.match(HEADING)!.toSorted(), text.match(HEADING)!.toSorted());
  for (const heading of text.match(HEADING)!) assert.match(whole, `\n  - { rule: ${heading.split(/[[\]]/)[1]}, `);
});

test.run();
