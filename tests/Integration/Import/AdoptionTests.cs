using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Tests.Integration.Import;

/// <summary>Imports a cluster that is in use, commits the manifests, and lets the product manage the cluster.</summary>
public abstract class AdoptionTests(LivePlatform platform, ITestOutputHelper output, int topics, int principals)
    : LiveTests(platform, output)
{
    private const string Namespace = "imported";
    private const SecuredListener Listener = SecuredListener.ScramSha512;
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(6);

    /// <summary>Without its periodic no-op records, the metadata log grows only when something is written.</summary>
    private static readonly Dictionary<string, string> BrokerSettings = new()
    {
        ["metadata.max.idle.interval.ms"] = "0",
        ["broker.session.timeout.ms"] = "60000",
    };

    private readonly UnusualCluster _cluster = new(topics, principals);

    private string Folder => Path.Combine(Platform.WorkingCopy.Folder, Namespace);

    [SkippableFact]
    public Task Imported_cluster_is_adopted_without_a_write_to_Kafka() =>
        RunOnPlatformAsync(async () =>
        {
            await using var kafka = await SecuredKafka.StartAsync(settings: BrokerSettings);
            using var admin = new KafkaAdmin(kafka.Broker.BootstrapServers, Timeout);
            await FillAsync(admin);
            await using var client = new ExistingClient(kafka.Connection(Listener, SecuredKafka.Limited));
            await Eventually.TrueAsync(() => Task.FromResult(client.RoundTrips > 1), "the client to work", Timeout);
            var (logBytes, roundTrips) = (MetadataLogBytes(kafka.Broker), client.RoundTrips);

            var files = await ImportAsync(kafka);
            AssertManifestsDescribeCluster(files);
            (await ImportCli.RunAsync("validate", Folder)).EnsureSuccess();
            await Platform.PushAsync(files, "Import the cluster");
            await WaitForCountAsync(KafkaTopic.KindName, topics + 1);
            await WaitForCountAsync(KafkaUser.KindName, principals + 1);

            await ImportCli.AssertPlanIsEmptyAsync(Folder, Platform.Kubeconfig);
            Output.WriteLine($"{files.Count} files, {client.RoundTrips - roundTrips} round trips of the client");
            Assert.Equal(logBytes, MetadataLogBytes(kafka.Broker));
            Assert.True(client.RoundTrips > roundTrips);
            Assert.Empty(client.Errors);
            await AssertChangeIsAppliedAsync(admin, files);
            Assert.True(MetadataLogBytes(kafka.Broker) > logBytes);
        });

    private static long MetadataLogBytes(KafkaBroker broker) =>
        new DirectoryInfo(Path.Combine(broker.DataFolder, "__cluster_metadata-0"))
            .GetFiles("*.log")
            .Sum(log => log.Length);

    private async Task FillAsync(KafkaAdmin admin)
    {
        await admin.AddAclsAsync(
            SecuredKafka.Limited,
            [
                UnusualCluster.Acl(AclResourceType.Topic, ExistingClient.Topic, AclOperation.Read),
                UnusualCluster.Acl(AclResourceType.Topic, ExistingClient.Topic, AclOperation.Write),
                UnusualCluster.Acl(AclResourceType.Group, ExistingClient.Group, AclOperation.Read),
            ],
            default
        );
        await _cluster.CreateAsync(admin);
        await admin.CreateTopicAsync(ExistingClient.Topic, 1, 1, new Dictionary<string, string>(), default);
    }

    /// <summary>Imports the cluster, creates the Secrets as the report says, and returns the files.</summary>
    private async Task<Dictionary<string, string?>> ImportAsync(SecuredKafka kafka)
    {
        var password = SecuredKafka.PasswordOf(SecuredKafka.Admin);
        var import = await ImportCli.RunAsync(
            "import",
            Folder,
            $"--bootstrap-server={kafka.Address(Listener)}",
            $"--command-config={kafka.WriteJavaProperties(Listener, SecuredKafka.Admin)}",
            $"--namespace={Namespace}",
            "--mode=Manage",
            "--output=json"
        );
        await ImportCli.FollowStepsAsync(import.EnsureSuccess(), Platform.Kubeconfig, password + "\n");
        var files = ImportCli.ReadFiles(Folder);
        Assert.All([import.Output, import.Error, .. files.Values], text => Assert.DoesNotContain(password, text));
        return files;
    }

    /// <summary>An empty plan alone would also result from manifests that declare too little.</summary>
    private void AssertManifestsDescribeCluster(Dictionary<string, string?> files)
    {
        var resources = files
            .SelectMany(file =>
                ManifestParser
                    .Parse(file.Key, System.Text.Encoding.UTF8.GetBytes(file.Value!), ManifestLimits.Default)
                    .Resources
            )
            .Select(resource => resource.Value)
            .ToList();
        var byName = resources.OfType<KafkaTopic>().ToDictionary(topic => topic.TopicName);
        foreach (var (index, name) in _cluster.Topics.Index())
        {
            Assert.Equal(UnusualCluster.PartitionsOf(index), byName[name].Spec.Partitions);
            Assert.Equal(UnusualCluster.ConfigOf(index).Keys.Order(), byName[name].Spec.Config.Keys.Order());
        }

        var byPrincipal = resources.OfType<KafkaUser>().ToDictionary(user => user.Spec.Principal!);
        foreach (var (principal, acls) in _cluster.Acls)
        {
            Assert.Equal(acls, AclBinding.Of(byPrincipal[principal]).ToHashSet());
            Assert.Equal(_cluster.QuotasOf(principal), UserPlanning.ToLimits(byPrincipal[principal].Spec.Quotas));
        }
    }

    private Task WaitForCountAsync(string kind, int count) =>
        Eventually.TrueAsync(
            async () =>
            {
                await Task.Delay(TimeSpan.FromMilliseconds(count * 4));
                var live = await Platform.Api.ListAsync(ResourceKinds.Get(kind).Type, Namespace, null, default);
                return live.Items.Count(IsReady) == count;
            },
            $"{count} resources of the kind {kind} to be Ready",
            Timeout
        );

    /// <summary>Shows that the product was able to write all along.</summary>
    private async Task AssertChangeIsAppliedAsync(KafkaAdmin admin, Dictionary<string, string?> files)
    {
        var path = $"{Namespace}/topics/{ExistingClient.Topic}.yaml";
        await Platform.PushAsync(Files((path, files[path] + "  config: {retention.ms: -1}\n")), "Keep everything");
        await Eventually.TrueAsync(
            async () =>
                !(await admin.DescribeTopicsAsync([ExistingClient.Topic], default))[ExistingClient.Topic]
                    .Config
                    .IsEmpty,
            "the worker to change the topic"
        );
    }
}

/// <summary>Has its own platform, because one commit may not prune as many resources as it creates.</summary>
[Trait("Category", "Soak")]
public sealed class SmallAdoptionTests(LivePlatform platform, ITestOutputHelper output)
    : AdoptionTests(platform, output, topics: 25, principals: 14),
        IClassFixture<LivePlatform>;

[Trait("Category", "Soak")]
public sealed class LargeAdoptionTests(LivePlatform platform, ITestOutputHelper output)
    : AdoptionTests(platform, output, topics: 500, principals: 100),
        IClassFixture<LivePlatform>;
