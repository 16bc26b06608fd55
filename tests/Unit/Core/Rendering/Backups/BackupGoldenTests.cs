using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Core.Kinds.Backups.Rendering;
using GitOpsKafka.Tests.Support.Rules;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Rendering.Backups;

/// <summary>
/// Renders the last resource of each platform in the Golden folder, and compares the objects with the subfolder of the
/// same name.
/// </summary>
public sealed class BackupGoldenTests
{
    private static readonly WorkerImage Image = new()
    {
        Name = "registry.example.com/gitopskafka:0.1.0",
        PullPolicy = "IfNotPresent",
        PullSecrets = ["registry"],
    };

    public static TheoryData<string> Names => ["bucket", "volume", "external"];

    [Theory]
    [MemberData(nameof(Names))]
    public void Rendered_objects_match_the_golden_files(string name) => GoldenFiles.AssertMatch(name, Render(name));

    [Theory]
    [MemberData(nameof(Names))]
    public void Every_object_is_watched_and_does_not_belong_to_a_KafkaCluster(string name) =>
        Assert.All(Render(name), rendered =>
        {
            Assert.Contains(rendered.Key.Type, BackupRenderer.Types);
            Assert.Contains('.', rendered.Label(MetadataKeys.Cluster)!);
            Assert.True(rendered.IsOwnedBy("uid-1"));
        });

    [Fact]
    public void Restore_id_covers_the_name_and_the_selection_but_not_the_UID_or_the_pods()
    {
        var restore = BackupCases.Undo;
        var id = IdOf(restore);

        Assert.Equal(id, IdOf(restore with { Metadata = restore.Metadata with { Uid = "uid-2" } }));
        Assert.Equal(
            id,
            IdOf(
                restore with
                {
                    Spec = restore.Spec with { Image = "other:1", ActiveGroups = ActiveGroups.RemoveMembers },
                }
            )
        );
        Assert.NotEqual(id, IdOf(restore with { Metadata = restore.Metadata with { Name = "again" } }));
        Assert.NotEqual(id, IdOf(restore with { Spec = restore.Spec with { Point = new() { Checkpoint = 7 } } }));
        Assert.NotEqual(
            id,
            IdOf(restore with { Spec = restore.Spec with { Topics = new() { Exclude = restore.Spec.Topics.Include } } })
        );
    }

    [Theory]
    [InlineData("https://ada:hunter2@s3.example.com", "kafka-backups", "prod")]
    [InlineData("https://s3.example.com/?X-Amz-Signature=hunter2", "kafka-backups", "prod")]
    [InlineData("ada:hunter2", "s3://ada:hunter2@kafka-backups", "s3://ada:hunter2@prod")]
    public void Credentials_in_a_location_are_denied_and_not_printed(string endpoint, string bucket, string prefix)
    {
        var backup = BackupCases.InBucket(s3 => s3 with { Endpoint = endpoint, Bucket = bucket, Prefix = prefix });

        var result = RuleSet.Validate(Samples.Create(backup));

        Assert.False(result.IsAllowed);
        Assert.All(result.Violations, violation => Assert.DoesNotContain("hunter2", violation.ToString()));
    }

    private static string IdOf(KafkaRestore restore) => BackupJobs.RestoreSettingsOf(restore).Id;

    private static List<KubeObject> Render(string name)
    {
        var parsed = GoldenFiles.ReadManifests(name);
        var world = parsed.Resources.Aggregate(new World(), (world, resource) => world.HasUnmanaged(resource));
        var identity = BackupIdentity.Of(parsed.Resources[^1].Value, "uid-1");
        var inputs = BackupInputs.Find(identity, world.Observed)!;
        return [.. BackupRenderer.Render(identity.InheritFrom(inputs.Source), inputs, Image)];
    }
}
