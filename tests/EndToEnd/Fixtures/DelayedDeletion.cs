using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>Removes the topic of the <c>vault</c> cluster under a deletion delay, while its clients run.</summary>
/// <param name="topicFile">The file that has the manifest of the topic.</param>
internal sealed class DelayedDeletion(RealPlatform platform, VaultClients clients, string topicFile)
{
    /// <summary>The value of <c>spec.deletionDelay</c>, which must outlast a restart of the worker.</summary>
    public const string Delay = "45s";

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(3);

    /// <summary>Kills the worker during the delay, reverts the commit, and waits beyond the deadline.</summary>
    public async Task RevertAsync()
    {
        var (errors, firstRecord) = (clients.WriteErrors.Count, clients.Acknowledged.Count);
        var deadline = await RemoveAsync();
        await platform.WaitForOperationsAsync(VaultManifests.Namespace, "delayed-deletion", "Waiting");

        await platform.Worker.KillAndRestartAsync();
        await platform.PushAsync(topicFile, VaultManifests.Topic);
        await Eventually.TrueAsync(
            async () =>
                DateTimeOffset.UtcNow > deadline.AddSeconds(15) && ReportedBlock.Of((await FindAsync())!) is null,
            "the deadline to pass without a deletion",
            Timeout
        );

        var acknowledged = clients.Acknowledged.Skip(firstRecord).Select(record => record.Value).ToHashSet();
        Assert.NotEmpty(acknowledged);
        Assert.Subset(clients.ReadAll().ToHashSet(), acknowledged);
        Assert.Equal(errors, clients.WriteErrors.Count);
    }

    /// <summary>Kills the worker during the delay, and waits for the deletion.</summary>
    /// <param name="readEvents">Reads the audit log.</param>
    public async Task CompleteAsync(Func<Task<List<PlatformEvent>>> readEvents)
    {
        var errors = clients.WriteErrors.Count;
        var deadline = await RemoveAsync();

        await platform.Worker.KillAndRestartAsync();
        await Eventually.TrueAsync(async () => await FindAsync() is null, "the topic to be deleted", Timeout);
        await Eventually.TrueAsync(
            () => Task.FromResult(clients.WriteErrors.Count > errors),
            "the producer to fail",
            Timeout
        );

        // The producer shows when Kafka lost the topic.
        Assert.InRange(clients.Acknowledged.Last().At, deadline.AddSeconds(-1), deadline.AddSeconds(45));
        var applied = (await readEvents())
            .OfType<PlatformEvent.ChangeApplied>()
            .Last(change => change.Resource.Name == VaultManifests.TopicName);
        Assert.StartsWith("take a final checkpoint", applied.Effects[0], StringComparison.Ordinal);
        await platform.WaitForOperationsAsync(VaultManifests.Namespace, "delayed-deletion", "Withdrawn", "Succeeded");
    }

    /// <returns>The deadline.</returns>
    private async Task<DateTimeOffset> RemoveAsync()
    {
        await platform.RemoveAsync(topicFile);
        await platform.ApproveDeletionAsync($"kafkatopic/{VaultManifests.TopicName}", VaultManifests.Namespace);
        await Eventually.TrueAsync(async () => DeletionDelays.IsReported((await FindAsync())!), "the delay", Timeout);
        var live = (await FindAsync())!;
        var message = ReportedBlock.Of(live)!.Reason.Explanation;
        Assert.Contains("groups that read it: \"teller-steady\"", message, StringComparison.Ordinal);
        Assert.Contains("users that may write to it: \"teller\"", message, StringComparison.Ordinal);
        return DeletionDelays.DeadlineOf(live)!.Value;
    }

    private async Task<KubeObject?> FindAsync() =>
        await platform.FindAsync($"kafkatopic/{VaultManifests.TopicName}", VaultManifests.Namespace) is { } json
            ? KubeObject.Of(ResourceKinds.Topics, json)
            : null;
}
