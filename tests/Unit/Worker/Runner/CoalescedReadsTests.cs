using GitOpsKafka.Tests.Unit.Simulation.Nodes;

namespace GitOpsKafka.Tests.Unit.Worker.Runner;

public sealed class CoalescedReadsTests
{
    private readonly SimulatedPlatform _platform = new();
    private readonly CoalescedReads<string, int> _reads = new();
    private int _startedReads;

    [Fact]
    public void Callers_share_a_read_that_started_after_their_calls() =>
        _platform.Run(async () =>
        {
            var results = await Task.WhenAll(ReadAsync(), ReadAsync(), ReadAsync(), ReadAsync());

            Assert.Equal([1, 2, 2, 2], results);
            Assert.Equal(3, await ReadAsync());
        });

    [Fact]
    public void Failed_read_fails_only_its_caller() =>
        _platform.Run(async () =>
        {
            var first = ReadAsync(failingRead: 1);
            var second = ReadAsync(failingRead: 1);

            await Assert.ThrowsAsync<TimeoutException>(() => first);
            Assert.Equal(2, await second);
        });

    /// <returns>The number of the read that provided the result.</returns>
    private Task<int> ReadAsync(int failingRead = 0) =>
        _reads.ReadAsync(
            "orders",
            async () =>
            {
                var number = ++_startedReads;
                await _platform.WaitAsync(1);
                return number == failingRead ? throw new TimeoutException() : number;
            },
            default
        );
}
