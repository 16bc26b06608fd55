using GitOpsKafka.Clients.Hosting;

namespace GitOpsKafka.Tests.Unit.Clients.Hosting;

public sealed class LoopsTests
{
    [Fact]
    public async Task Failed_loop_stops_the_other_loops_and_its_exception_propagates()
    {
        var isStopped = false;

        var failure = await Assert.ThrowsAsync<InvalidOperationException>(() =>
            Loops.RunAsync(CancellationToken.None, RunUntilStoppedAsync, FailAsync)
        );

        Assert.Equal("broken", failure.Message);
        Assert.True(isStopped);

        static async Task FailAsync(CancellationToken cancellationToken)
        {
            await Task.Yield();
            throw new InvalidOperationException("broken");
        }

        async Task RunUntilStoppedAsync(CancellationToken cancellationToken)
        {
            await Task.Delay(Timeout.Infinite, cancellationToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            isStopped = true;
        }
    }

    [Fact]
    public async Task Failure_for_one_item_does_not_skip_the_remaining_items()
    {
        string[] clusters = ["invoices", "orders", "payments"];
        var reconciled = new List<string>();

        var failure = await Assert.ThrowsAsync<InvalidOperationException>(() =>
            Loops.ForEachAsync(clusters, ReconcileAsync, CancellationToken.None)
        );

        Assert.Equal("invoices is broken", failure.Message);
        Assert.Equal(["orders", "payments"], reconciled);

        async Task ReconcileAsync(string cluster)
        {
            await Task.Yield();
            if (cluster == "invoices")
                throw new InvalidOperationException($"{cluster} is broken");
            reconciled.Add(cluster);
        }
    }
}
