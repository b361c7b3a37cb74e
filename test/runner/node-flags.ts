/**
 * The flags of the long-lived test processes. These keep every core busy, and most of their code runs only a few times, so cheaper
 * optimization and fewer collections save CPU time. A command in a process of its own runs without flags, as it does for users.
 */
export const NODE_FLAGS = ['--no-turbo-inlining', '--single-threaded-gc', '--min-semi-space-size=64', '--max-semi-space-size=64'];
