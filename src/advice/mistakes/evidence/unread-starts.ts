/** A command that is not understood, and that is given a stopped machine, may be what starts it again. */
import { runsUnknownProgram } from '../../../model/effects.js';
import { NOT_UNDONE } from '../../../model/mistake-rules.js';
import { placeOf } from '../../../model/place.js';
import { insertedStep } from '../../catalogue/mitigation.js';
import { sharesNode, stretchFrom } from '../unrolled/turns.js';
import type { Suspect } from '../suspect.js';
import type { EvidenceRule } from './situation.js';

export const unreadStarts: EvidenceRule = (situation) =>
  situation.turns.flatMap((turn): Suspect[] => {
    const { step, nodes } = turn;
    if (step.action !== 'shutdown' || step.fault || situation.findings.length === 0) return [];
    const { stretch, next } = stretchFrom(situation, turn, (later) => later.nodes.length > 0 && later.step.action !== 'run');
    const unknown = stretch.find(({ step: later }) => runsUnknownProgram(later) && nodes.some((node) => later.command?.includes(node)));
    if (!unknown || !next || !sharesNode(next, turn) || next.step.action === 'start') return [];
    const start = insertedStep(step, { id: `start-after-${step.id}`, action: 'start', ...(step.nodes && { nodes: step.nodes }) });
    const place = placeOf(unknown.step, 'command');
    const words = { message: 'no step starts the machine again', fault: 'may leave the machine off', repair: 'start the machine' };
    return [{ rule: NOT_UNDONE, step, place, unread: place, ...words, reach: 'some', edits: [[unknown.step.id, (own) => [start, own]]] }];
  });
