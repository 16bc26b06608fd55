using GitOpsKafka.Tests.Support.Admission;
using GitOpsKafka.Tests.Support.Git;
using GitOpsKafka.Webhook.Admission;
using GitOpsKafka.Webhook.Serving;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Webhook;

public sealed class WarmUpTests
{
    [Fact]
    public async Task Warm_up_failure_is_logged_and_does_not_block_readiness()
    {
        var log = new MemoryLog<WarmUp>();
        using var warmUp = new WarmUp(() => throw new InvalidOperationException("a bug"), log);

        await warmUp.StartAsync(CancellationToken.None);
        await warmUp.ExecuteTask!;

        Assert.Null(warmUp.NotReadyReason);
        Assert.Contains("a bug", Assert.Single(log.Lines));
    }

    /// <summary>A warm-up review that is denied or fails would exercise only part of the validation code.</summary>
    [Fact]
    public void Warm_up_creates_and_updates_every_kind()
    {
        var log = new MemoryLog<UpdatePreview>();

        var results = new WarmUpReviews(new FakeTimeProvider(), log)
            .Run()
            .Select(response => response.Summary!)
            .Where(facts => !facts.IsDefaulting);

        Assert.Equal(
            ResourceKinds.All.SelectMany(kind =>
                new[] { $"Create {kind.Type.Kind} True", $"Update {kind.Type.Kind} True" }
            ),
            results.Select(facts => $"{facts.Operation} {facts.Kind} {facts.IsAllowed}")
        );
        Assert.Empty(log.Lines);
    }
}
