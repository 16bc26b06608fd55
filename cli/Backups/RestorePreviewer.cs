using GitOpsKafka.Backup;
using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Restore;
using GitOpsKafka.Backup.Restore.Journal;
using GitOpsKafka.Cli.Demo.Remote;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Core.Kinds.Backups.Rendering;

namespace GitOpsKafka.Cli.Backups;

/// <summary>
/// Previews the new KafkaRestores of a plan by reading their backups. It writes nothing to a store, and a failure
/// affects only the preview. See decision 0047.
/// </summary>
/// <param name="trustsManifests">Whether to use a location that no live resource uses.</param>
internal sealed class RestorePreviewer(CliServices services, KubernetesTarget target, bool trustsManifests)
{
    public const string TrustFlag = "--trust-restore-storage";

    /// <summary>The limit for one restore. A store that only the cluster can reach must not stall the plan.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);

    public async Task<IReadOnlyDictionary<ResourceKey, RestorePreview>> PreviewAsync(
        Plan plan,
        Revision revision,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var previews = new Dictionary<ResourceKey, RestorePreview>();
        foreach (var change in plan.Changes)
        {
            if (change is { Operation: ChangeOperation.Create, Desired.Value: KafkaRestore restore })
                previews[change.Key] = await PreviewAsync(restore, revision, observed, cancellationToken);
        }

        return previews;
    }

    private async Task<RestorePreview> PreviewAsync(
        KafkaRestore restore,
        Revision revision,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        if (RestoreSource.Find(restore, revision, observed) is not { } source)
            return Unavailable($"KafkaBackup {restore.Spec.BackupRef?.Name} does not exist");
        if (source.Storage.S3 is not { } s3)
            return Unavailable("the backup is on a volume, which only a pod can read");
        if (!trustsManifests && !source.IsUsedIn(restore.Metadata.Namespace, observed))
        {
            return Unavailable(
                "no live KafkaBackup or KafkaRestore has this storage and encryption, so no credentials were sent; "
                    + $"review the manifest, and then add {TrustFlag}"
            );
        }

        using var timeout = new CancellationTokenSource(Timeout, services.Time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        try
        {
            return await ReadAsync(restore, s3, source.Encryption, linked.Token);
        }
        catch (BackupException failure)
        {
            return Unavailable($"{failure.Message} [{failure.Reason}]");
        }
        catch (Exception failure) when (failure is CommandException or KubernetesApiException or IOException)
        {
            return Unavailable(failure.Message);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return Unavailable($"timed out after {Timeout.TotalSeconds:0} seconds while reading the backup");
        }
    }

    private async Task<RestorePreview> ReadAsync(
        KafkaRestore restore,
        S3Storage s3,
        BackupEncryption? encryption,
        CancellationToken cancellationToken
    )
    {
        using var kubernetes = services.Kubernetes(target);
        DemoClient.RequireRealCluster(kubernetes.Api, "reads no backups");
        using var secrets = new StorageSecrets(kubernetes.Api, restore.Metadata.Namespace);
        var key = encryption is null ? null : await secrets.ReadKeyAsync(encryption, cancellationToken);
        using var store = services.ObjectStore(await secrets.LocateAsync(s3, cancellationToken), services.Time);
        var repository = await BackupRepository.OpenAsync(store, key, cancellationToken);
        var settings = BackupJobs.RestoreSettingsOf(restore);
        if (await new RestoreJournal(repository, settings.Id).ReadReportAsync(cancellationToken) is not null)
            return new RestorePreview { AlreadyCompleted = true };
        var plan = await RestorePlanner.PlanAsync(repository, settings, services.Time.GetUtcNow(), cancellationToken);
        return RestorePreview.Of(RestorePlanner.WithoutTarget(plan, services.Time.GetUtcNow()));
    }

    private static RestorePreview Unavailable(string reason) => new() { Unavailable = reason };
}
