using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups.Rendering;
using static GitOpsKafka.Tests.Simulation.Backups.BackupPlatform;

namespace GitOpsKafka.Tests.Simulation.Backups;

/// <summary>Tests the life of a KafkaRestore with the real reconciler and worker.</summary>
public sealed class RestoreTests
{
    private readonly BackupPlatform _platform = new();

    private List<PlatformEvent.RestoreFinished> Finished =>
        [.. _platform.Events.OfType<PlatformEvent.RestoreFinished>()];

    [Fact]
    public void Long_restore_needs_no_change_and_loses_its_pod_after_the_result_is_recorded() =>
        _platform.Run(async () =>
        {
            await StartAsync();
            var versions = new HashSet<string>(StringComparer.Ordinal);
            for (var records = 1; records <= 30; records++)
            {
                Report(restore => restore with { RestoredRecords = records });
                await _platform.WaitAsync(seconds: 2);
                versions.Add((await _platform.FindAsync(RestoreKey))!.ResourceVersion);
            }

            await _platform.WaitAsync(minutes: 20);
            Assert.InRange(versions.Count, 2, 6);
            Assert.Equal("30%", (await _platform.RestoreStatusAsync()).Progress);
            Assert.Equal("Unknown JobRunning: writing the records", await _platform.ConditionAsync(RestoreKey));
            Assert.Single(_platform.Events.OfType<PlatformEvent.ChangeRequested>(), request =>
                request.About == RestoreKey
            );

            Report(restore => restore with { Phase = RestorePhase.Completed, RestoredRecords = 100, IsFenced = false });
            await _platform.WaitAsync(minutes: 2);

            Assert.StartsWith("True RestoreCompleted", await _platform.ConditionAsync(RestoreKey));
            Assert.Null(await _platform.FindStatefulSetAsync(RestoreKey));
            Assert.Null(await _platform.FindAsync(BackupRenderer.PodKeyOf(RestoreKey)));
            Assert.Single(_platform.Events.OfType<PlatformEvent.RestoreStarted>());
            Assert.Equal((100L, null), (Assert.Single(Finished).Records, Finished[0].Reason));
            Assert.DoesNotContain(_platform.Events, data =>
                data is PlatformEvent.ChangeFailed or PlatformEvent.DriftDetected
            );

            await _platform.CommitAsync("restore.yaml", null);
            Assert.Null(await _platform.FindAsync(RestoreKey));
            Assert.Single(Finished);
        });

    [Fact]
    public void Deletion_waits_until_the_pod_has_removed_the_fence() =>
        _platform.Run(async () =>
        {
            await StartAsync();
            _platform.RestorePod.IsUnreachable = true;

            await _platform.CommitAsync("restore.yaml", null);
            Assert.StartsWith("False Deleting: waiting for the pod", await _platform.ConditionAsync(RestoreKey));
            _platform.RestorePod.IsUnreachable = false;
            await _platform.WaitAsync(seconds: 30);

            Assert.False(_platform.RestorePod.Report.Restore!.IsFenced);
            Assert.Null(await _platform.FindAsync(RestoreKey));
            Assert.Equal(BackupReasons.RestoreCanceled, Assert.Single(Finished).Reason);
        });

    [Fact]
    public void Failed_restore_keeps_its_pod_while_it_is_fenced() =>
        _platform.Run(async () =>
        {
            await StartAsync();
            _platform.RestorePod.Update(report => new JobReport
            {
                Restore = report.Restore! with { Phase = RestorePhase.Failed },
                Fault = new JobFault(BackupReasons.ForeignWrite, "another client wrote to orders.v1"),
            });
            await _platform.WaitAsync(minutes: 1);

            Assert.Equal(
                "True ForeignWrite: another client wrote to orders.v1; "
                    + "clients cannot use the topics until you delete this resource",
                await _platform.ConditionAsync(RestoreKey, "Stalled")
            );
            Assert.NotNull(await _platform.FindStatefulSetAsync(RestoreKey));

            await _platform.CommitAsync("restore.yaml", null);
            Assert.False(_platform.RestorePod.Report.Restore!.IsFenced);
            Assert.Equal(["ForeignWrite", "RestoreCanceled"], Finished.Select(finished => finished.Reason));
        });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Failed_restore_without_a_fence_keeps_its_pod_only_if_it_had_begun(bool hadBegun) =>
        _platform.Run(async () =>
        {
            var checkpoint = _platform.BackupPod.TakeCheckpoint();
            _platform.RestorePod.Update(_ => new JobReport
            {
                Restore = new RestoreReport { Phase = RestorePhase.Failed, Checkpoint = hadBegun ? checkpoint : null },
                Fault = new JobFault(BackupReasons.TargetNotEmpty, "topic orders.v1 has records"),
            });

            await _platform.CommitAsync("restore.yaml", RestoreYaml);
            Assert.StartsWith("False TargetNotEmpty", await _platform.ConditionAsync(RestoreKey));
            Assert.Equal(hadBegun, await _platform.FindStatefulSetAsync(RestoreKey) is not null);

            await _platform.CommitAsync("restore.yaml", null);
            Assert.Null(await _platform.FindAsync(RestoreKey));
            Assert.Equal(hadBegun, _platform.RestorePod.Report.Fault!.Reason == BackupReasons.RestoreCanceled);
        });

    [Fact]
    public void Deletion_without_a_pod_reports_that_the_fence_remains() =>
        _platform.Run(async () =>
        {
            await StartAsync();

            // In a foreground deletion, the garbage collector deletes the StatefulSet of the terminating resource.
            await _platform.Environment.Kubernetes.DeleteAsync(ResourceKinds.ObjectOf(RestoreKey), null, default);
            await _platform.Environment.Kubernetes.DeleteAsync(
                BackupRenderer.StatefulSetKeyOf(RestoreKey),
                null,
                default
            );
            await _platform.WaitAsync(seconds: 5);

            Assert.Equal("FenceRemains", Assert.Single(Finished).Reason);
        });

    [Fact]
    public void Restore_that_cannot_open_the_store_is_deleted_immediately() =>
        _platform.Run(async () =>
        {
            _platform.RestorePod.Update(_ => new JobReport
            {
                Fault = new JobFault(BackupReasons.EncryptionKeyInvalid, "the key is not the key of this backup"),
            });
            await _platform.CommitAsync("restore.yaml", RestoreYaml);
            Assert.StartsWith("False EncryptionKeyInvalid", await _platform.ConditionAsync(RestoreKey));

            await _platform.CommitAsync("restore.yaml", null);

            Assert.Null(await _platform.FindAsync(RestoreKey));
            Assert.Equal(BackupReasons.RestoreCanceled, Assert.Single(Finished).Reason);
        });

    [Fact]
    public void Restore_with_missing_records_is_not_ready_and_its_event_names_them() =>
        _platform.Run(async () =>
        {
            var checkpoint = _platform.BackupPod.TakeCheckpoint();
            var range = new MissingRange
            {
                Topic = "orders",
                ToOffset = 10,
                Key = "packs/1",
            };
            Report(_ => new RestoreReport
            {
                Phase = RestorePhase.Completed,
                Checkpoint = checkpoint,
                Missing = [.. Enumerable.Range(0, 150).Select(partition => range with { Partition = partition })],
            });

            await _platform.CommitAsync("restore.yaml", RestoreYaml);

            var condition = await _platform.ConditionAsync(RestoreKey);
            Assert.StartsWith("False RestoreIncomplete", condition);
            Assert.Contains("and 147 more", condition);
            var finished = Assert.Single(Finished);
            Assert.Equal("RestoreIncomplete", finished.Reason);
            Assert.Contains("offsets 0 to 9 of partition 0 of topic orders (packs/1)", finished.Message);
        });

    [Fact]
    public void Recreated_restore_reports_the_earlier_result() =>
        _platform.Run(async () =>
        {
            var checkpoint = _platform.BackupPod.TakeCheckpoint();
            Report(_ => new RestoreReport
            {
                Phase = RestorePhase.Completed,
                Checkpoint = checkpoint,
                WasAlreadyCompleted = true,
            });

            await _platform.CommitAsync("restore.yaml", RestoreYaml);

            Assert.StartsWith("True RestoreAlreadyCompleted", await _platform.ConditionAsync(RestoreKey));
            Assert.True(Assert.Single(Finished).WasAlreadyCompleted);
            Assert.Empty(_platform.Events.OfType<PlatformEvent.RestoreStarted>());
        });

    [Fact]
    public void Restore_starts_when_all_brokers_are_ready() =>
        _platform.Run(async () =>
        {
            var broker = new ObjectKey(ResourceType.Pods, "streaming", "orders-brokers-0");
            _platform.Environment.Nodes.StartOnly(pod => pod.Key != broker);
            await _platform.Environment.Kubernetes.DeleteAsync(broker, null, default);
            await _platform.WaitAsync(seconds: 20);

            await _platform.CommitAsync("restore.yaml", RestoreYaml);
            Assert.StartsWith("Unknown NodesNotReady: the restore starts", await _platform.ConditionAsync(RestoreKey));
            Assert.Null(await _platform.FindStatefulSetAsync(RestoreKey));
            _platform.Environment.Nodes.StartOnly(_ => true);
            await _platform.WaitAsync(minutes: 2);

            Assert.StartsWith("Unknown JobRunning", await _platform.ConditionAsync(RestoreKey));
        });

    [Fact]
    public void Restore_follows_new_credentials_of_its_backup_but_not_a_new_location() =>
        _platform.Run(async () =>
        {
            await StartAsync();
            var rotated = BackupYaml.Replace("name: backup, key: secret", "name: backup, key: rotated");
            await _platform.CreateSecretAsync("id", "secret", "key", "rotated");
            await _platform.CommitAsync("backup.yaml", rotated);
            var before = (await _platform.FindStatefulSetAsync(RestoreKey))!;
            Assert.Contains("rotated", before.Json.GetRawText());
            var request = _platform
                .Events.OfType<PlatformEvent.ChangeRequested>()
                .Last(data => data.About == RestoreKey);
            Assert.Equal(
                (_platform.Environment.Repository.Head, 0),
                (request.Cause.Commit.Sha, request.EarlierRequests)
            );

            await _platform.CommitAsync("backup.yaml", BackupYaml.Replace("kafka-backups", "other-bucket"));

            Assert.Equal(before.Generation, (await _platform.FindStatefulSetAsync(RestoreKey))!.Generation);
            Assert.Equal("kafka-backups", (await _platform.RestoreStatusAsync()).Source!.Storage.S3!.Bucket);
            Assert.StartsWith("Unknown JobRunning", await _platform.ConditionAsync(RestoreKey));
        });

    [Theory]
    [SoakData("")]
    [InlineData("  template: {labels: {team: payments}}\n")]
    public void Restore_inherits_the_identity_and_the_image_of_its_backup(string template) =>
        _platform.Run(async () =>
        {
            const string Pods = """
                  image: example.com/custom:1
                  template: {serviceAccountName: kafka-backup, imagePullSecrets: [{name: team}]}

                """;
            await _platform.CommitAsync("backup.yaml", BackupYaml + Pods);

            await _platform.CommitAsync("restore.yaml", RestoreYaml + template);

            var pod = (await _platform.FindAsync(BackupRenderer.PodKeyOf(RestoreKey)))!;
            Assert.Equal("kafka-backup", pod.At("spec", "serviceAccountName")?.GetString());
            Assert.Equal("team", pod.At("spec", "imagePullSecrets")!.Value[0].GetProperty("name").GetString());
            Assert.Equal(
                "example.com/custom:1",
                pod.At("spec", "containers")!.Value[0].GetProperty("image").GetString()
            );
        });

    private async Task StartAsync()
    {
        var checkpoint = _platform.BackupPod.TakeCheckpoint();
        await _platform.CommitAsync("restore.yaml", RestoreYaml);
        Report(_ => new RestoreReport
        {
            Phase = RestorePhase.Restoring,
            Checkpoint = checkpoint,
            Topics = 1,
            TotalRecords = 100,
            IsFenced = true,
        });
        await _platform.WaitAsync(seconds: 5);
    }

    private void Report(Func<RestoreReport, RestoreReport> change) =>
        _platform.RestorePod.Update(report => report with { Restore = change(report.Restore!) });
}
