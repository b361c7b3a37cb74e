import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { cells } from '../../src/report/text/escape.js';
import { ticketText } from '../../src/report/formats/ticket.js';
import { golden } from './golden.js';
import { clocked, incident, sources } from './incident.js';
import { CONTROL_CHARACTERS, NASTY, nastySources, poison } from './nasty.js';
import { long } from '../long.js';

const test = suite('the text for a change ticket');

test('the ticket text matches its golden files, with and without clock times', () => {
  golden('ticket.txt', ticketText(incident, sources, '1.2.3'));
  golden('ticket-clock.txt', ticketText(clocked, sources, '1.2.3'));
});

test('an accepted finding is listed with its owner, reason and expiry, and those affected are still notified', () => {
  const [outage, ...findings] = incident.findings;
  assert.match(outage!.rule, /^outage\//);
  const place = { file: 'plan.yaml', pointer: '' };
  const suppression = {
    by: 'config',
    rules: [outage!.rule],
    reason: 'the shop is shut',
    until: '2026-12-31',
    owner: 'ops',
    ticket: 'CHG-7',
    place,
  } as const;
  const flat = (text: string) => text.replace(/\s+/g, ' ');
  const report = { ...incident, findings: findings.map(({ causeOf: _, ...one }) => one), suppressed: [{ finding: outage!, suppression }] };
  const text = flat(ticketText(report, sources, '1.2.3'));
  assert.match(
    text,
    /ACCEPTED RISKS - DNS lookups fail [^-]* Reason: the shop is shut \(accepted by ops, ticket CHG-7, until 2026-12-31\)/,
  );
  assert.ok(flat(ticketText(incident, sources, '1.2.3')).includes(': ' + flat(outage!.message)));
  assert.match(
    text.slice(text.indexOf('NOTIFY')),
    new RegExp(
      flat(outage!.message)
        .slice(0, 30)
        .replace(/[^\w ]/g, '.'),
    ),
  );
});

long(test)('the ticket text stays within 72 columns and has no terminal control sequences', () => {
  for (let seed = 0; seed < NASTY.length; seed++) {
    const report = poison(incident, { next: seed, seed });
    const text = ticketText(report, nastySources(seed), '1.2.3');
    assert.not.match(text, CONTROL_CHARACTERS);
    // A command that cannot be broken between words is left whole.
    for (const line of text.split('\n')) assert.ok(cells(line) <= 72 || /^ {4,6}(\$| ) /.test(line), line);
  }
});

test.run();
