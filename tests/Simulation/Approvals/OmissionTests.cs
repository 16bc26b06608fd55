using static GitOpsKafka.Tests.Simulation.Approvals.GuardedPlatform;
using Files = System.Collections.Immutable.ImmutableSortedDictionary<string, string>;

namespace GitOpsKafka.Tests.Simulation.Approvals;

/// <summary>Generates commits, and checks them against the state and the configuration of Kafka.</summary>
public sealed class OmissionTests
{
    [Fact]
    public void Omitting_any_line_field_file_or_folder_deletes_no_record_and_admits_no_stranger() =>
        Run(async platform =>
        {
            await platform.AddInheritingTopicAsync();
            var topic = platform.Kafka.Topics.Find(Topic.Name);
            var guarded = GuardedSettings(platform);
            Assert.Contains(guarded, line => line.StartsWith("authorizer.class.name=", StringComparison.Ordinal));
            Assert.Contains(guarded, line => line.EndsWith("ssl.client.auth=required", StringComparison.Ordinal));
            var omissions = Omissions().ToList();

            foreach (var (description, files) in omissions)
            {
                await platform.PushAsync(files);

                Assert.True(ReferenceEquals(topic, platform.Kafka.Topics.Find(Topic.Name)), description);
                Assert.True(platform.Retention == Month, description);
                Assert.True(guarded.SequenceEqual(GuardedSettings(platform)), description);
                await platform.PushAsync(Original);
            }

            Assert.True(omissions.Count > 45, $"only {omissions.Count} omissions");
            Assert.Empty(await platform.Platform.FindProblemsAsync());
        });

    /// <summary>Each commit adds something that its parent lacks, and the last one even allows a deletion.</summary>
    [Fact]
    public void Moving_the_branch_back_to_any_commit_deletes_no_record_and_admits_no_stranger() =>
        Run(async platform =>
        {
            var secured = ClusterYaml.Replace("1209600000", Month, StringComparison.Ordinal);
            var head = Original
                .SetItem(ClusterFile, secured)
                .SetItem(TopicFile, TopicYaml + "  deletionPolicy: Delete\n")
                .Add("inheriting.yaml", InheritingTopicYaml);
            Files[] ancestors =
            [
                Original.Clear().Add("README.md", "Kafka"),
                Original.Remove(TopicFile).Remove(UserFile),
                Original.SetItem(TopicFile, TopicWith(Day)),
                Original.SetItem(TopicFile, WithApproval(TopicWith(Hour), $"retention.ms={Hour}{Until}")),
                Original.SetItem(ClusterFile, ClusterYaml + "  allowDataLoss: true\n").Remove(TopicFile),
                Original,
            ];
            await platform.PushAsync(head);
            await platform.ProduceAsync(InheritingTopic);
            var topics = TopicsOf(platform);
            var guarded = GuardedSettings(platform);

            foreach (var (index, files) in ancestors.Index())
            {
                await platform.Platform.PushAsync(new("Move the branch back", files), isForced: true);
                await platform.WaitAsync(5);

                Assert.True(topics.SequenceEqual(TopicsOf(platform), ReferenceEqualityComparer.Instance), $"{index}");
                Assert.True(platform.Retention == Month, $"{index}");
                Assert.True(guarded.SequenceEqual(GuardedSettings(platform)), $"{index}");
                await platform.PushAsync(head);
            }

            Assert.Empty(await platform.Platform.FindProblemsAsync());

            static object?[] TopicsOf(GuardedPlatform platform) =>
                [platform.Kafka.Topics.Find(Topic.Name), platform.Kafka.Topics.Find(InheritingTopic)];
        });

    [Fact]
    public void Commits_that_delete_nothing_ask_for_no_approval() =>
        Run(async platform =>
        {
            var random = new Random(87);
            var settings = new SortedDictionary<string, string>(StringComparer.Ordinal);
            var (retention, partitions) = (2_592_000_000L, 2);
            for (var commit = 0; commit < (Campaign.IsSoak ? 200 : 40); commit++)
            {
                var (key, value) = HarmlessSetting(random);
                if (!settings.Remove(key))
                    settings[key] = value;
                retention += random.Next(3) * 3_600_000L;
                partitions += random.Next(20) == 0 ? 1 : 0;
                var ledger =
                    TopicWith($"{retention}")
                        .Replace("partitions: 2", $"partitions: {partitions}", StringComparison.Ordinal)
                    + string.Concat(settings.Select(setting => $"    {setting.Key}: {setting.Value}\n"));
                // This topic never has a record, so any retention is harmless.
                var empty = TopicWith($"{random.Next(1, 100) * 3_600_000L}")
                    .Replace("ledger", "drafts", StringComparison.Ordinal);

                await platform.Platform.PushAsync(
                    new("Tune", Original.SetItem(TopicFile, ledger).Add("drafts.yaml", empty))
                );
                await platform.WaitAsync(minutes: 0.3);

                Assert.Equal($"{retention}", platform.Retention);
            }

            Assert.Empty(platform.Records);
            Assert.DoesNotContain(platform.Platform.Events, found => found is PlatformEvent.ChangeBlocked);
        });

    private static (string Key, string Value) HarmlessSetting(Random random) =>
        random.Next(7) switch
        {
            0 => ("segment.bytes", $"{random.Next(16, 1024) << 20}"),
            1 => ("segment.ms", $"{random.Next(1, 200) * 3_600_000}"),
            2 => ("compression.type", random.GetItems(["lz4", "zstd", "uncompressed"], 1)[0]),
            3 => ("unclean.leader.election.enable", "true"),
            4 => ("flush.ms", $"{random.Next(1000, 60_000)}"),
            5 => ("message.timestamp.type", "LogAppendTime"),
            _ => ("cleanup.policy", "delete"),
        };

    private static IEnumerable<(string Description, Files Files)> Omissions()
    {
        foreach (var (path, text) in Original)
        {
            var lines = text.TrimEnd().Split('\n');
            for (var start = 0; start < lines.Length; start++)
            {
                var nested = lines.Skip(start + 1).TakeWhile(line => IndentOf(line) > IndentOf(lines[start])).Count();
                foreach (var count in new[] { 1, 1 + nested }.Distinct())
                {
                    var rest = string.Join('\n', lines.Take(start).Concat(lines.Skip(start + count)));
                    yield return ($"{path}: {count} lines from '{lines[start].Trim()}'", Original.SetItem(path, rest));
                }
            }

            yield return (path, Original.Remove(path));
        }

        yield return ("the folder kafka", Original.Clear().Add("README.md", "Kafka"));

        static int IndentOf(string line) => line.Length - line.TrimStart().Length;
    }

    /// <summary>Returns what the brokers read about their clients and the retention, and their volumes.</summary>
    private static List<string> GuardedSettings(GuardedPlatform platform)
    {
        var store = platform.Platform.Environment.Kubernetes.Store;
        string[] words = ["authorizer", "allow.everyone", "super.users", "listener", "log.retention"];
        var settings =
            from map in store.List(ResourceType.ConfigMaps, Cluster.Namespace).Items
            where map.Key.Name == "main-brokers-config"
            from file in map.At("data")!.Value.EnumerateObject()
            where file.Name.EndsWith(".properties", StringComparison.Ordinal)
            from line in file.Value.GetString()!.Split('\n')
            where words.Any(word => line.StartsWith(word, StringComparison.Ordinal))
            select line;
        var volumes = store
            .List(ResourceType.PersistentVolumeClaims, Cluster.Namespace)
            .Items.Select(claim => claim.Uid);
        return [.. settings, .. volumes];
    }
}
