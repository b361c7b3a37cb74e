/** A stand-in is a command that simulates work which the input describes without giving a command. */
import { PATCHING, withoutCommand, workOf } from '../../model/stand-ins.js';
import { PLATFORMS } from '../../registry/platforms.js';

const STAND_INS = [PATCHING, ...PLATFORMS.flatMap(({ standIns = [] }) => standIns)];

/** The command to simulate for a step. If the step only describes its work, such as patching, a typical command is substituted. */
export const simulatedCommand = (command: string): string => STAND_INS.find(({ work }) => work === workOf(command))?.standIn ?? command;

/** The description of the work that reports show in place of a command that was substituted only for the simulation. */
export const describeStandIn = (command: string): string =>
  withoutCommand(STAND_INS.find(({ standIn }) => standIn === command)?.work ?? 'upgrade the node');
