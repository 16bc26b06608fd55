using GitOpsKafka.Backup.Comparison;
using GitOpsKafka.Backup.Repair;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups.Rendering;
using static GitOpsKafka.Tests.Simulation.Backups.BackupPlatform;

namespace GitOpsKafka.Tests.Simulation.Backups;

/// <summary>
/// Tests a KafkaBackup from Git to its status and its audit events, with the real reconciler and worker.
/// </summary>
public sealed class BackupTests
{
    private readonly BackupPlatform _platform = new();

    [Fact]
    public void Backup_is_ready_with_its_first_checkpoint_and_each_checkpoint_is_published_once() =>
        _platform.Run(async () =>
        {
            Assert.StartsWith("Unknown JobRunning", await _platform.ConditionAsync(BackupKey));

            List<CheckpointSummary> taken =
            [
                _platform.BackupPod.TakeCheckpoint(),
                _platform.BackupPod.TakeCheckpoint(),
            ];
            await _platform.WaitAsync(seconds: 5);
            _platform.BackupPod.IsUnreachable = true;
            taken.Add(_platform.BackupPod.TakeCheckpoint());
            await _platform.WaitAsync(seconds: 10);
            Assert.StartsWith("True BackupRunning", await _platform.ConditionAsync(BackupKey));
            await _platform.WaitAsync(seconds: 30);
            Assert.Equal(
                "False NodesNotReady: pod orders-backup-0 did not respond",
                await _platform.ConditionAsync(BackupKey)
            );
            _platform.BackupPod.IsUnreachable = false;
            taken.Add(_platform.BackupPod.TakeCheckpoint());
            await _platform.WaitAsync(seconds: 30);

            var status = await _platform.BackupStatusAsync();
            Assert.Equal((1, 4), (status.FirstRecoverablePoint!.Checkpoint, status.LastRecoverablePoint!.Checkpoint));
            Assert.Equal(
                taken.Select(checkpoint => checkpoint.Hash),
                _platform.Events.OfType<PlatformEvent.CheckpointStored>().Select(stored => stored.Hash)
            );
            Assert.Single(Requests(BackupKey));
        });

    [Fact]
    public void Restarted_worker_neither_loses_nor_repeats_a_checkpoint() =>
        _platform.Run(async () =>
        {
            _platform.BackupPod.TakeCheckpoint();
            await _platform.WaitAsync(seconds: 5);

            _platform.KillWorker();
            _platform.BackupPod.TakeCheckpoint();
            _platform.BackupPod.TakeCheckpoint();
            await _platform.WaitAsync(minutes: 1);

            Assert.Equal(
                [1, 2, 3],
                _platform.Events.OfType<PlatformEvent.CheckpointStored>().Select(stored => stored.Checkpoint)
            );
        });

    [Fact]
    public void Pod_receives_the_active_commit_although_an_earlier_one_was_the_last_to_be_applied_completely() =>
        _platform.Run(async () =>
        {
            var sha = _platform.Environment.Repository.Head;
            var status = JsonSerializer.Serialize($$"""{"commit": "{{sha}}", "appliedCommit": "0123abcd"}""");
            await _platform.ApplyAsync(
                ResourceType.ConfigMaps,
                $$"""
                {"metadata": {"name": "gitopskafka-repository", "namespace": "gitopskafka",
                              "labels": {"gitopskafka.io/cluster": "repository.gitopskafka"} },
                 "data": {"name": "platform", "status": {{status}} } }
                """
            );
            await _platform.WaitAsync(seconds: 5);
            _platform.BackupPod.TakeCheckpoint();
            await _platform.WaitAsync(seconds: 5);

            Assert.Equal(sha, (await _platform.BackupStatusAsync()).LastRecoverablePoint!.Commit);
        });

    [Fact]
    public void Fault_gaps_and_a_failed_drill_are_reported_without_a_change() =>
        _platform.Run(async () =>
        {
            await _platform.CommitAsync("backup.yaml", BackupYaml + "  drill: {interval: 7d}\n");
            var now = _platform.BackupPod.TakeCheckpoint().Time;
            _platform.BackupPod.Update(report => new JobReport
            {
                Fault = new JobFault(BackupReasons.StorageFull, "the volume is full; expand it"),
                Backup = report.Backup! with
                {
                    GapCount = 1,
                    Gaps = [new BackupGap("orders.v1", 0, 10, 20, now)],
                    LastDrill = new DrillReport
                    {
                        FinishedAt = now,
                        Fault = new JobFault(BackupReasons.BackupCorrupt, "packs/1 is missing"),
                    },
                },
            });
            await _platform.WaitAsync(minutes: 8);

            Assert.Equal(
                "True StorageFull: the volume is full; expand it",
                await _platform.ConditionAsync(BackupKey, "Stalled")
            );
            Assert.StartsWith(
                "False CheckpointOverdue",
                await _platform.ConditionAsync(BackupKey, "RecoveryPointHealthy")
            );
            Assert.StartsWith("False GapsDetected", await _platform.ConditionAsync(BackupKey, "HistoryHealthy"));
            Assert.StartsWith("False DrillFailed", await _platform.ConditionAsync(BackupKey, "DrillHealthy"));
            Assert.Equal("BackupCorrupt", Assert.Single(_platform.Events.OfType<PlatformEvent.DrillFinished>()).Reason);
            Assert.Equal(2, Requests(BackupKey).Count);
        });

    [Fact]
    public void Defect_is_named_and_keeps_the_recovery_point_unhealthy_until_its_repair() =>
        _platform.Run(async () =>
        {
            var now = _platform.BackupPod.TakeCheckpoint().Time;
            var healthy = _platform.BackupPod.Report;
            var hole = new RangeFinding("orders.v1", new("id", 0, 1), 10, 20, RangeProblem.Missing);
            var defective = DefectReports.AddTo(healthy.Backup!, DefectList.Empty.Add([hole], now), [], now);

            _platform.BackupPod.Update(report => report with { Backup = defective });
            await _platform.WaitAsync(minutes: 1);

            var defect = Assert.Single((await _platform.BackupStatusAsync()).Defects);
            Assert.Equal(("orders.v1", 10, 20), (defect.Topic, defect.FromOffset, defect.ToOffset));
            Assert.StartsWith(
                "False SourceMismatch",
                await _platform.ConditionAsync(BackupKey, "RecoveryPointHealthy")
            );

            _platform.BackupPod.Update(_ => healthy);
            await _platform.WaitAsync(minutes: 1);

            Assert.Empty((await _platform.BackupStatusAsync()).Defects);
            Assert.StartsWith("True", await _platform.ConditionAsync(BackupKey, "RecoveryPointHealthy"));
        });

    [Fact]
    public void Upgrade_changes_the_image_of_the_pods_without_drift_or_a_change_of_the_cluster() =>
        _platform.Run(async () =>
        {
            var earlier = _platform.Events.Count();

            await _platform.InstallWorkerAsync("registry.example.com/gitopskafka:0.2.0");
            await _platform.WaitAsync(minutes: 2);

            var pod = (await _platform.FindAsync(BackupRenderer.PodKeyOf(BackupKey)))!;
            Assert.EndsWith(":0.2.0", pod.At("spec", "containers")!.Value[0].GetProperty("image").GetString());
            Assert.Equal("registry", pod.At("spec", "imagePullSecrets")!.Value[0].GetProperty("name").GetString());
            Assert.All(_platform.Events.Skip(earlier), data => Assert.Equal(BackupKey, data.About));
            Assert.Empty(_platform.Events.OfType<PlatformEvent.DriftDetected>());
        });

    [Fact]
    public void Missing_image_Secret_and_key_and_a_crashing_pod_are_reported_in_turn()
    {
        _platform.Environment.Nodes.StartOnly(pod => pod.Key != BackupRenderer.PodKeyOf(BackupKey));
        _platform.Run(
            async () =>
            {
                Assert.StartsWith("False ImageUnknown", await _platform.ConditionAsync(BackupKey));
                await _platform.InstallWorkerAsync(BackupPlatform.WorkerImage);
                await _platform.WaitAsync(minutes: 1);
                Assert.StartsWith(
                    "False SecretNotFound: Secret backup does not exist",
                    await _platform.ConditionAsync(BackupKey)
                );
                await _platform.CreateSecretAsync("id", "secret");
                await _platform.WaitAsync(seconds: 5);
                Assert.StartsWith(
                    "False SecretNotFound: Secret backup has no key key",
                    await _platform.ConditionAsync(BackupKey)
                );
                await _platform.CreateSecretAsync("id", "secret", "key");
                await _platform.WaitAsync(seconds: 30);
                Assert.StartsWith("False PodFailing", await _platform.ConditionAsync(BackupKey));
            },
            isInstalled: false
        );
    }

    [Fact]
    public void Deleted_StatefulSet_and_token_are_recreated() =>
        _platform.Run(async () =>
        {
            _platform.BackupPod.TakeCheckpoint();

            await _platform.Environment.Kubernetes.DeleteAsync(BackupToken.KeyOf(BackupKey), null, default);
            await _platform.WaitAsync(seconds: 10);
            Assert.NotNull(await _platform.FindAsync(BackupToken.KeyOf(BackupKey)));
            await _platform.Environment.Kubernetes.DeleteAsync(
                BackupRenderer.StatefulSetKeyOf(BackupKey),
                null,
                default
            );
            await _platform.WaitAsync(minutes: 1);

            Assert.StartsWith("True BackupRunning", await _platform.ConditionAsync(BackupKey));
            Assert.Single(_platform.Events.OfType<PlatformEvent.DriftDetected>());
        });

    [Fact]
    public void Suspension_stops_the_pods_and_deletion_keeps_the_volume() =>
        _platform.Run(async () =>
        {
            var claim = new ObjectKey(ResourceType.PersistentVolumeClaims, "streaming", "backups");
            await _platform.ApplyAsync(
                claim.Type,
                """
                {"metadata": {"name": "backups", "namespace": "streaming"},
                 "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}
                """
            );
            var onVolume =
                BackupYaml[..BackupYaml.IndexOf("  storage:", StringComparison.Ordinal)]
                + "  storage: {volume: {claimName: backups}}\n";
            await _platform.CommitAsync("backup.yaml", onVolume);
            _platform.BackupPod.TakeCheckpoint();
            await _platform.WaitAsync(seconds: 5);

            await _platform.CommitAsync("backup.yaml", onVolume + "  suspend: true\n");
            Assert.StartsWith("True Suspended", await _platform.ConditionAsync(BackupKey));
            Assert.NotNull((await _platform.BackupStatusAsync()).LastRecoverablePoint);
            Assert.Null(await _platform.FindAsync(BackupRenderer.PodKeyOf(BackupKey)));

            await _platform.CommitAsync("backup.yaml", null);
            Assert.Null(await _platform.FindStatefulSetAsync(BackupKey));
            Assert.Null(await _platform.FindAsync(BackupToken.KeyOf(BackupKey)));
            Assert.Equal("backup.orders", (await _platform.FindAsync(claim))!.Label(MetadataKeys.Cluster));
        });

    [Fact]
    public void No_secret_value_reaches_an_event_a_status_or_a_generated_object() =>
        _platform.Run(async () =>
        {
            _platform.BackupPod.TakeCheckpoint();
            await _platform.CommitAsync("restore.yaml", RestoreYaml);

            List<string> texts = [.. _platform.Events.Select(data => JsonSerializer.Serialize(data, data.GetType()))];
            List<string> secrets = [SecretContent];
            foreach (var key in new[] { BackupKey, RestoreKey })
            {
                secrets.Add(BackupToken.Read(await _platform.FindAsync(BackupToken.KeyOf(key)))!.Reveal());
                foreach (
                    var type in BackupRenderer.Types.Add(ResourceKinds.ObjectOf(key).Type).Add(ResourceType.Events)
                )
                {
                    var list = await _platform.Environment.Kubernetes.ListAsync(type, "streaming", null, default);
                    texts.AddRange(list.Items.Select(item => item.Json.GetRawText()));
                }
            }

            var all = string.Join('\n', texts);
            Assert.Contains("/etc/kafka-certs/secret-access-key", all);
            Assert.All(secrets, secret =>
            {
                Assert.DoesNotContain(secret, all);
                Assert.DoesNotContain(Convert.ToBase64String(Encoding.UTF8.GetBytes(secret)), all);
            });
        });

    private List<PlatformEvent.ChangeRequested> Requests(ResourceKey resource) =>
        [.. _platform.Events.OfType<PlatformEvent.ChangeRequested>().Where(request => request.Resource == resource)];
}
