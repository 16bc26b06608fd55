using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Tests.Unit.Reconciler.Git;
using GitOpsKafka.Webhook.Admission;
using GitOpsKafka.Webhook.Serving;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Webhook;

public sealed class WarmUpTests
{
    [Fact]
    public async Task Failure_is_logged_and_does_not_keep_the_webhook_from_being_ready()
    {
        var log = new MemoryLog<WarmUp>();
        using var warmUp = new WarmUp(() => throw new InvalidOperationException("a bug"), log);

        await warmUp.StartAsync(CancellationToken.None);
        await warmUp.ExecuteTask!;

        Assert.Null(warmUp.WhyNotReady);
        Assert.Contains("a bug", Assert.Single(log.Lines));
    }

    /// <summary>What is refused or fails is judged by half.</summary>
    [Fact]
    public void Each_kind_is_created_and_updated_in_the_rehearsal()
    {
        var log = new MemoryLog<UpdatePreview>();

        var verdicts = new Rehearsal(new FakeTimeProvider(), log).Run().Select(answer => answer.Facts!).Where(facts => !facts.IsDefaulting);

        Assert.Equal(
            ResourceKinds.All.SelectMany(kind => new[] { $"Create {kind.Type.Kind} True", $"Update {kind.Type.Kind} True" }),
            verdicts.Select(facts => $"{facts.Operation} {facts.Kind} {facts.IsAllowed}"));
        Assert.Empty(log.Lines);
    }
}
