using GitOpsKafka.Queries;
using LibGit2Sharp;

namespace GitOpsKafka.Cli.Demo.Serving;

/// <summary>
/// Keeps <c>demo --serve</c> busy with a cycle of restarts, topic edits, drift, a blocked deletion and scaling.
/// The edits alternate, so the platform does not grow. The user may change anything, so no step expects a result.
/// </summary>
internal sealed class ShowcaseActivity(ShowcasePlatform platform, IDemoTimeline timeline, TimeProvider time)
{
    private static readonly TimeSpan LongPause = TimeSpan.FromSeconds(75);
    private static readonly TimeSpan ShortPause = TimeSpan.FromSeconds(15);

    /// <summary>Starts a rolling restart of the brokers of the orders cluster.</summary>
    public void Restart() =>
        Alternate(
            Showcase.OrdersFile,
            Showcase.Ada,
            new("heap: 3Gi", "Raise the broker heap of orders to 3Gi"),
            new("heap: 2Gi", "Lower the broker heap of orders to 2Gi")
        );

    /// <summary>Runs the cycle from the pause after a restart, until it is canceled.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            await Task.Delay(LongPause, time, cancellationToken);
            Alternate(
                Showcase.RefundsFile,
                Showcase.Grace,
                new("retention.ms: 1209600000", "Keep refunds for 14 days"),
                new("retention.ms: 604800000", "Keep refunds for 7 days")
            );
            await Task.Delay(ShortPause, time, cancellationToken);
            await DriftAsync(cancellationToken);
            await Task.Delay(ShortPause, time, cancellationToken);
            await BlockDeletionAsync(cancellationToken);
            Alternate(
                Showcase.ClickstreamFile,
                Showcase.Alan,
                new("brokers:\n    replicas: 4", "Add a broker to clickstream"),
                new("brokers:\n    replicas: 3", "Remove a broker from clickstream")
            );
            await Task.Delay(LongPause, time, cancellationToken);
            await DeleteOldEventsAsync(cancellationToken);
            Restart();
        }
    }

    /// <summary>Removes the manifest of a protected topic, and restores it after a pause.</summary>
    private async Task BlockDeletionAsync(CancellationToken cancellationToken)
    {
        string? removed = null;
        Edit(Showcase.InvoicesFile, Showcase.Alan, text =>
        {
            removed = text;
            return text is null ? null : new FileEdit(null, "Remove the old invoices topic");
        });
        await Task.Delay(ShortPause, time, cancellationToken);
        Edit(Showcase.InvoicesFile, Showcase.Alan, text =>
            text is null && removed is not null ? new FileEdit(removed, "Restore the protected invoices topic") : null
        );
        await Task.Delay(ShortPause, time, cancellationToken);
    }

    /// <summary>Commits the variant that the file does not have. It does nothing if the file has neither.</summary>
    private void Alternate(string path, string author, Variant first, Variant second) => Edit(path, author, text =>
        {
            var (current, next) =
                text?.Contains(first.Text, StringComparison.Ordinal) == true ? (first, second) : (second, first);
            if (text?.Contains(current.Text, StringComparison.Ordinal) != true)
                return null;
            return new FileEdit(text.Replace(current.Text, next.Text, StringComparison.Ordinal), next.Message);
        });

    /// <summary>Commits an edit of one file, unless the user has uncommitted changes.</summary>
    /// <param name="decide">Gets the text, or null if the file does not exist. It returns null for no edit.</param>
    private void Edit(string path, string author, Func<string?, FileEdit?> decide)
    {
        try
        {
            var file = Path.Combine(platform.Git.Folder, path);
            if (platform.Git.HasUncommittedChanges)
                return;
            if (decide(File.Exists(file) ? File.ReadAllText(file) : null) is not { } edit)
                return;
            if (edit.Text is null)
                File.Delete(file);
            else
                platform.Git.Write(path, edit.Text);
            platform.Push(edit.Message, author);
            timeline.Write($"  {author}: {edit.Message}", StatusLevel.Inactive);
        }
        catch (Exception failure) when (failure is LibGit2SharpException or IOException)
        {
            timeline.Write($"  The demo could not commit {path}: {failure.Message}", StatusLevel.Warning);
        }
    }

    private async Task DriftAsync(CancellationToken cancellationToken)
    {
        try
        {
            var topic = ResourceKinds.ObjectOf(Showcase.Topic("shipments.v1"));
            await platform.EditRetentionAsync(topic, TimeSpan.FromDays(30), cancellationToken);
            timeline.Write("  kubectl edit kafkatopic shipments.v1, which is drift", StatusLevel.Inactive);
        }
        catch (KubernetesApiException failure)
        {
            timeline.Write($"  The demo could not edit shipments.v1: {failure.Message}", StatusLevel.Warning);
        }
    }

    /// <summary>A real API server deletes events after an hour. The simulated one would keep them forever.</summary>
    private async Task DeleteOldEventsAsync(CancellationToken cancellationToken)
    {
        var limit = time.GetUtcNow() - TimeSpan.FromHours(1);
        var events = await platform.Kubernetes.ListAsync(ResourceType.Events, null, null, cancellationToken);
        foreach (
            var old in events.Items.Where(live => live.At("metadata", "creationTimestamp")?.GetDateTimeOffset() < limit)
        )
            await platform.Kubernetes.DeleteAsync(old.Key, old.Uid, cancellationToken);
    }

    /// <param name="Message">The message of the commit that introduces the text.</param>
    private sealed record Variant(string Text, string Message);

    /// <param name="Text">The new content of the file; null deletes it.</param>
    private sealed record FileEdit(string? Text, string Message);
}
