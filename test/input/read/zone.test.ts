import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { instantsOf, isZone, localTime } from '../../../src/model/time-zone.js';
import { check } from '../../../src/check.js';
import { parseInput } from '../../../src/input/read/parse.js';

const test = suite('read: times and zones');

const windowMessages = (window: string): string[] => {
  const text = `apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: p }
spec: { window: ${window}, steps: [{ action: wait, duration: 1m }] }
---
apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: c }
spec: { nodes: [{ name: a }] }
`;
  const { report } = check([parseInput({ file: 'p.yaml', text })], [], { today: '2026-01-01' });
  return report.findings.map(({ rule, severity, message, evidence }) => `${severity} ${rule} ${evidence[0].place.pointer}: ${message}`);
};

test('an unknown time zone is an error that suggests the nearest one', () => {
  assert.equal(windowMessages('{ start: "22:00", zone: Europe/Berln }'), [
    'error input/schema /0/spec/window/zone: "Europe/Berln" is not a time zone; did you mean "Europe/Berlin"?',
  ]);
  assert.equal(windowMessages('{ start: "22:00", zone: Xyz }'), [
    'error input/schema /0/spec/window/zone: "Xyz" is not a time zone: use a name such as Europe/Berlin or UTC',
  ]);
  for (const zone of ['Europe/Berlin', 'UTC', 'CET', 'US/Eastern', 'Asia/Kolkata'])
    assert.equal(windowMessages(`{ start: "22:00", zone: ${zone} }`), [], zone);
});

test('a nonexistent local start time is an error, and an ambiguous one is reported', () => {
  assert.equal(windowMessages('{ start: 2026-03-29T02:30, zone: Europe/Berlin }'), [
    'error input/schema /0/spec/window/start: there is no 02:30 on 2026-03-29 in Europe/Berlin: a daylight saving change skips it; the next one is 2026-03-29T03:30',
  ]);
  assert.equal(windowMessages('{ start: 2026-11-01T01:30, zone: America/New_York }'), [
    'warning input/window /0/spec/window/start: 01:30 comes twice on 2026-11-01 in America/New_York, because daylight saving time ends: the first is used, 2026-11-01T01:30-04:00; specify which one: 2026-11-01T01:30-04:00 or 2026-11-01T01:30-05:00',
  ]);
  assert.equal(windowMessages('{ start: "2026-11-01T01:30-05:00", zone: America/New_York }'), [], 'it says which');
  assert.equal(windowMessages('{ start: 2026-02-30T02:30 }'), [
    'error input/schema /0/spec/window/start: "2026-02-30T02:30" is not a valid time',
  ]);
  assert.equal(windowMessages('{ start: "25:10" }').length, 1);
});

test('converts a local time to zero, one or two instants around daylight saving changes', () => {
  const at = (zone: string, text: string) =>
    instantsOf(zone, localTime(text)!.local).map((utc) => new Date(utc).toISOString().slice(11, 16));
  assert.equal(at('Europe/Berlin', '2026-07-01T12:00'), ['10:00']);
  assert.equal(at('Europe/Berlin', '2026-10-25T02:00'), ['00:00', '01:00']);
  assert.equal(at('Europe/Berlin', '2026-10-25T03:00'), ['02:00']);
  assert.equal(at('Europe/Berlin', '2026-03-29T02:00'), []);
  assert.equal(at('Europe/Berlin', '2026-03-29T03:00'), ['01:00']);
  assert.equal(at('Australia/Lord_Howe', '2026-10-04T02:15'), [], 'half an hour is put forward there');
  assert.is(isZone('Mars/Olympus'), false);
});

test.run();
