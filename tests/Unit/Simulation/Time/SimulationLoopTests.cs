using System.Threading.Channels;
using GitOpsKafka.Cli.Simulation.Time;
using GitOpsKafka.Tests.Support.Time;

namespace GitOpsKafka.Tests.Unit.Simulation.Time;

// These tests deliberately await tasks that were started elsewhere, to check where their continuations run.
#pragma warning disable VSTHRD003

public sealed class SimulationLoopTests
{
    private readonly VirtualClock _clock = new();

    [Fact]
    public void Long_delay_completes_in_virtual_time()
    {
        new SimulationLoop(_clock).Run(() => Task.Delay(TimeSpan.FromHours(7), _clock));

        Assert.Equal(TimeSpan.FromHours(7), _clock.Elapsed);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Same_seed_produces_the_same_trace(int seed)
    {
        var first = SampleProgram.Trace(seed, isShuffled: false);

        Assert.True(first.Count > 50);
        Assert.Equal(first, SampleProgram.Trace(seed, isShuffled: false));
        Assert.Equal(SampleProgram.Trace(seed, isShuffled: true), SampleProgram.Trace(seed, isShuffled: true));
    }

    [Fact]
    public void Different_seeds_produce_different_traces() =>
        Assert.NotEqual(SampleProgram.Trace(1, isShuffled: false), SampleProgram.Trace(2, isShuffled: false));

    [Fact]
    public void Waiting_for_a_task_that_cannot_complete_is_reported_as_a_deadlock()
    {
        var loop = new SimulationLoop(_clock);

        Assert.Throws<SimulationDeadlockException>(() => loop.Run(() => new TaskCompletionSource().Task));
    }

    [Fact]
    public void Endless_program_is_stopped_at_the_step_limit()
    {
        var loop = new SimulationLoop(_clock, SimulationLimits.Default with { MaxSteps = 100 });

        Assert.Throws<SimulationLimitException>(() =>
            loop.Run(async () =>
            {
                while (true)
                    await Task.Delay(TimeSpan.FromMilliseconds(1), _clock);
            })
        );
    }

    [Fact]
    public void Exception_from_the_program_propagates_to_the_caller()
    {
        var loop = new SimulationLoop(_clock);

        var thrown = Assert.Throws<InvalidOperationException>(() =>
            loop.Run(async () =>
            {
                await Task.Delay(TimeSpan.FromMilliseconds(1), _clock);
                throw new InvalidOperationException("no such topic");
            })
        );

        Assert.Equal("no such topic", thrown.Message);
    }

    [Fact]
    public void Asynchronous_continuation_runs_on_the_loop_thread()
    {
        var thread = Environment.CurrentManagedThreadId;
        var source = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var timer = _clock.CreateTimer(
            _ => source.SetResult(),
            null,
            TimeSpan.FromSeconds(1),
            Timeout.InfiniteTimeSpan
        );

        var continuedOn = new SimulationLoop(_clock).Run(async () =>
        {
            await source.Task;
            return Environment.CurrentManagedThreadId;
        });

        Assert.Equal(thread, continuedOn);
    }

    [Fact]
    public void Semaphore_wait_without_a_token_stays_on_the_loop()
    {
        using var gate = new SemaphoreSlim(0);
        using var timer = _clock.CreateTimer(
            _ => gate.Release(),
            null,
            TimeSpan.FromSeconds(1),
            Timeout.InfiniteTimeSpan
        );

        new SimulationLoop(_clock).Run(() => gate.WaitAsync());
        Assert.Equal(TimeSpan.FromSeconds(1), _clock.Elapsed);
    }

    [Theory]
    [MemberData(nameof(ProgramsThatLeaveTheLoop))]
    public void Strict_mode_rejects_code_that_leaves_the_loop(string name, Func<VirtualClock, Task> program)
    {
        Assert.NotEmpty(name);
        Assert.Throws<ForeignThreadException>(() =>
            new SimulationLoop(_clock, SimulationLimits.Strict).Run(() => program(_clock))
        );
    }

    [Theory]
    [MemberData(nameof(ProgramsThatLeaveTheLoop))]
    public void Code_that_leaves_the_loop_is_awaited_before_the_clock_advances(
        string name,
        Func<VirtualClock, Task> program
    )
    {
        Assert.NotEmpty(name);
        // On a busy machine, the thread pool may take a long time to start queued work.
        var limits = SimulationLimits.Default with { ThreadPoolTimeout = TimeSpan.FromSeconds(10) };
        new SimulationLoop(_clock, limits).Run(() => program(_clock));

        Assert.Equal(TimeSpan.FromSeconds(1), _clock.Elapsed);
    }

    public static TheoryData<string, Func<VirtualClock, Task>> ProgramsThatLeaveTheLoop() =>
        new()
        {
            { "Task.Run", RunAsync },
            { "channel canceled", CancelChannelAsync },
            { "ReadAllAsync", ReadAllAsync },
            { "SemaphoreSlim.WaitAsync(token)", WaitWithTokenAsync },
            { "AsTask", AsTaskAsync },
        };

    private static async Task RunAsync(VirtualClock clock)
    {
        await Task.Delay(TimeSpan.FromSeconds(1), clock);
        await Task.Run(() => { });
    }

    private static async Task CancelChannelAsync(VirtualClock clock)
    {
        using var stop = new CancellationTokenSource(TimeSpan.FromSeconds(1), clock);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            Channel.CreateUnbounded<int>().Reader.ReadAsync(stop.Token).AsTask()
        );
    }

    private static async Task ReadAllAsync(VirtualClock clock)
    {
        var channel = Channel.CreateUnbounded<int>();
        await using var timer = clock.CreateTimer(
            _ => channel.Writer.Complete(),
            null,
            TimeSpan.FromSeconds(1),
            Timeout.InfiniteTimeSpan
        );
        await foreach (var _ in channel.Reader.ReadAllAsync()) { }
    }

    private static async Task WaitWithTokenAsync(VirtualClock clock)
    {
        using var gate = new SemaphoreSlim(0);
        using var stop = new CancellationTokenSource();
        await using var timer = clock.CreateTimer(
            _ => gate.Release(),
            null,
            TimeSpan.FromSeconds(1),
            Timeout.InfiniteTimeSpan
        );
        await gate.WaitAsync(stop.Token);
    }

    private static async Task AsTaskAsync(VirtualClock clock)
    {
        var channel = Channel.CreateUnbounded<int>();
        await using var timer = clock.CreateTimer(
            _ => channel.Writer.TryWrite(1),
            null,
            TimeSpan.FromSeconds(1),
            Timeout.InfiniteTimeSpan
        );
        await Task.WhenAny(channel.Reader.WaitToReadAsync().AsTask(), Task.Delay(TimeSpan.FromSeconds(9), clock));
    }
}
