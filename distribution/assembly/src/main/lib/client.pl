#!/usr/bin/perl
# Asks the kernel that serves a home, without a JVM, whose start would take longer than most commands:
# bin/runi becomes this where there is a socket and a Perl. It speaks the protocol of FrameChannel and
# Request in io.runink.kernel.ipc, and hands everything unusual to their client, by starting
# bin/runi again.
#   perl client.pl ROOT SOCKET [ARGUMENT...]
use strict;
use warnings;

my ($root, $socket, @arguments) = @ARGV;

# The protocol's name and version, as Request has it.
my $magic = 0x524E4B01;

# The longest name of a socket on Linux: a deeper home needs a way round.
my $path_max = 107;

# The values on Linux for x86-64 and aarch64. Loading the Socket module would take 8 ms.
my ($af_unix, $sock_stream) = (1, 1);

# How long somebody may think about whether a run shall stop.
my $answer_seconds_max = 20;

# Whatever happens to the reader of the output, the command ends as it would have.
local $SIG{PIPE} = 'IGNORE';
local $| = 1;
binmode STDOUT;
binmode STDERR;

# Starts the client in Java: 'again', since no kernel took the command, or 'lost' one to say so.
sub java {
    my ($why) = @_;
    local $ENV{RUNINK_CLIENT} = $why;
    exec {"$root/bin/runi"} "$root/bin/runi", @arguments or exit 70;
}

sub text {
    my ($bytes) = @_;
    return pack 'N/a*', $bytes;
}

# What the umask leaves of a new file, as 'ls' shows it.
sub access {
    my $mode = oct(666) & ~umask;
    return join q{}, map { $mode & (1 << (8 - $_)) ? (qw(r w x))[$_ % 3] : q{-} } 0 .. 8;
}

# A module that tells it in a finer way is in no basic installation.
my $typed    = -t STDIN  ? 1 : 0;    ## no critic (ProhibitInteractiveTest)
my $terminal = -t STDERR ? 1 : 0;    ## no critic (ProhibitInteractiveTest)
my $request  = join q{},
    pack('N', $magic), text('COMMAND'), pack('CC', $typed, $terminal),
    text(readlink '/proc/self/cwd'), pack('N', scalar @arguments), (map { text($_) } @arguments),
    text(access()), text($root), pack('N', scalar keys %ENV), (map { text($_) } %ENV);

my $kernel;
length $socket <= $path_max
    and socket($kernel, $af_unix, $sock_stream, 0)
    and connect($kernel, pack 'S Z108', $af_unix, $socket)
    or java('again');

sub tell_kernel {
    my ($kind, $payload) = @_;
    my $frame = pack 'a N/a*', $kind, $payload;
    while (length $frame) {
        my $sent = syswrite $kernel, $frame;
        defined $sent or $!{EINTR} or return;
        substr $frame, 0, $sent // 0, q{};
    }
    return 1;
}

# Asks whether a run shall stop. The kernel cancels it once the connection is closed, unless it was
# told before that nobody waits any more.
sub ask {
    my ($signal) = @_;
    print {*STDERR} "\nStop the run? [Y/n] ";
    my $answer;
    local $SIG{ALRM} = sub { die "no answer\n" };
    ## no critic (ProhibitExplicitStdin)
    eval { alarm $answer_seconds_max; $answer = <STDIN>; alarm 0; 1 } or undef $answer;
    if (($answer // q{}) =~ /\A n/ix) {
        tell_kernel('L', q{});
        print {*STDERR} "The run continues; 'runi runs list' shows its status.\n";
    }
    else {
        print {*STDERR} "The run is canceled; 'runi runs list' shows its final status.\n";
    }
    exit($signal eq 'INT' ? 130 : 143);
}

# Only somebody at a terminal can answer; elsewhere whoever ends this process means the run.
my $asks = $typed && $terminal && ($arguments[0] // q{}) eq 'run' && !grep { $_ eq '--detach' } @arguments;
local $SIG{INT}  = $asks ? \&ask : 'DEFAULT';
local $SIG{TERM} = $asks ? \&ask : 'DEFAULT';

tell_kernel('Q', $request) or java('again');

# Standard input is empty: bin/runi keeps commands that read it for the other client. This write
# fails if the kernel has already finished, so only its response shows whether it took the command.
tell_kernel('I', q{});

my $buffer = q{};

# The next bytes of that number; nothing at the end.
sub take {
    my ($count) = @_;
    while (length $buffer < $count) {
        my $read = sysread $kernel, $buffer, 65_536, length $buffer;
        next if !defined $read && $!{EINTR};
        return if !$read;
    }
    return substr $buffer, 0, $count, q{};
}

my $taken;
my $started = q{};
while (defined(my $head = take(5))) {
    my ($kind, $length) = unpack 'a N', $head;
    my $payload = $length ? take($length) : q{};
    last if !defined $payload;
    $taken = 1;
    if    ($kind eq 'O') { print {*STDOUT} $payload }
    elsif ($kind eq 'E') { print {*STDERR} $payload }
    elsif ($kind eq 'T') { $started = $payload }
    elsif ($kind eq 'X') { exit unpack 'N', $payload }
}
local $ENV{RUNINK_STARTED} = $started;
# A command is not idempotent: only one that no kernel took is tried again.
java($taken ? 'lost' : 'again');
