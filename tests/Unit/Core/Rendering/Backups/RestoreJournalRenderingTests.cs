using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Core.Kinds.Backups.Rendering;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Tests.Support.Rules;
using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.Unit.Core.Rendering.Backups;

public sealed class RestoreJournalRenderingTests
{
    [Theory]
    [InlineData("scratch", true)]
    [InlineData("backups", false)]
    public void Journal_is_on_a_writable_mount_of_its_claim(string claim, bool isBackupReadOnly)
    {
        var (job, pod) = Render(OnVolume(claim));

        var mounts = pod.Containers[0].VolumeMounts;
        var volume = pod.Volumes.Single(item => item.PersistentVolumeClaim?.ClaimName == claim);
        var mount = mounts.Single(item => item.Name == volume.Name);
        Assert.Equal((job.Journal!.Path, null), (mount.MountPath, mount.ReadOnlyProperty));
        Assert.Equal(isBackupReadOnly, mounts.Single(item => item.Name == "data").ReadOnlyProperty == true);
        Assert.True(ReservedPodNames.IsVolume(mount.Name) && ReservedPodNames.IsPath(mount.MountPath));
    }

    [Fact]
    public void Bucket_of_the_journal_has_its_own_credentials()
    {
        var secret = new SecretValue
        {
            SecretKeyRef = new() { Name = "journal", Key = "key" },
        };
        var credentials = new S3Credentials { AccessKeyId = secret, SecretAccessKey = secret };

        var (job, pod) = Render(
            new()
            {
                S3 = new() { Bucket = "journals", Credentials = credentials },
            }
        );

        var files = pod
            .Volumes.Single(item => item.Projected is not null)
            .Projected.Sources.Where(source => source.Secret.Name == "journal")
            .Select(source => BackupFiles.PathOf(source.Secret.Items[0].Path));
        Assert.Equal([job.Journal!.S3!.AccessKeyIdFile!, job.Journal.S3.SecretAccessKeyFile!], files);
    }

    [Fact]
    public void Journal_and_acceptance_can_be_added_without_a_new_id_but_a_used_journal_cannot_move()
    {
        var started = new KafkaRestoreStatus { Point = new() };
        var restore = WithJournal(OnVolume("scratch"));
        var moved = WithJournal(OnVolume("other"));

        Assert.Equal(BackupJobs.RestoreSettingsOf(BackupCases.Undo).Id, BackupJobs.RestoreSettingsOf(restore).Id);
        Assert.True(RuleSet.Validate(Samples.Update(BackupCases.Undo with { Status = started }, restore)).IsAllowed);
        Assert.True(RuleSet.Validate(Samples.Update(restore, moved)).IsAllowed);
        Assert.False(RuleSet.Validate(Samples.Update(restore with { Status = started }, moved)).IsAllowed);
    }

    [Fact]
    public void Journal_is_validated_like_the_storage()
    {
        var bucket = new S3Storage { Bucket = "journals", Endpoint = "https://ada:hunter2@s3.example.com" };

        var text = string.Join('\n', RuleSet.Validate(Samples.Create(WithJournal(new() { S3 = bucket }))).Violations);

        Assert.Contains("spec.journal.s3.endpoint", text);
        Assert.DoesNotContain("hunter2", text);
        Assert.False(RuleSet.Validate(Samples.Create(WithJournal(new()))).IsAllowed);
    }

    private static BackupStorage OnVolume(string claim) => new() { Volume = new() { ClaimName = claim } };

    private static KafkaRestore WithJournal(BackupStorage journal) =>
        BackupCases.Undo with
        {
            Spec = BackupCases.Undo.Spec with { Journal = journal, AcceptRecordLoss = true },
        };

    private static (BackupJob Job, V1PodSpec Pod) Render(BackupStorage journal)
    {
        var identity = BackupIdentity.Of(WithJournal(journal), "uid-1");
        var inputs = new BackupInputs(new KafkaCluster(), OnVolume("backups"), null, null, []) { Journal = journal };
        var rendered = BackupPodRenderer.StatefulSet(identity, inputs, new WorkerImage { Name = "gitopskafka" }, "1");
        var statefulSet = KubernetesJson.Deserialize<V1StatefulSet>(rendered.Json.GetRawText());
        return (BackupJobs.Of(identity, inputs), statefulSet.Spec.Template.Spec);
    }
}
