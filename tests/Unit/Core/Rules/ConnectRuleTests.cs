using CsCheck;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Tests.Support.Rules;

namespace GitOpsKafka.Tests.Unit.Core.Rules;

public sealed class ConnectRuleTests
{
    private static readonly Gen<string> Texts = Gen.OneOf(
        Gen.String[0, 12],
        OneOf(
            "",
            "etl",
            "orders",
            "all",
            "kafka:9092",
            ",",
            ":",
            "x:99999",
            "a,b",
            "-1",
            "99999999999999999999",
            "FileStreamSink",
            "\ud800"
        )
    );

    private static readonly Gen<string> Names = Gen.OneOf(
        Texts,
        OneOf(
            "transforms",
            "transforms.",
            "transforms.a.type",
            "predicates..type",
            "topics",
            "topics.regex",
            "topic",
            "file",
            "admin.",
            "group.id",
            "errors.tolerance",
            "errors.deadletterqueue.topic.name",
            "config.storage.replication.factor",
            "exactly.once.source.support"
        )
    );

    private static readonly Gen<Dictionary<string, ConfigValue>> Configs = Gen.Select(Names, Texts)
        .List[0, 8]
        .Select(pairs =>
            pairs
                .GroupBy(pair => pair.Item1)
                .ToDictionary(group => group.Key, group => new ConfigValue(group.First().Item2))
        );

    private static readonly Gen<Resource> Connects = Gen.Select(Texts, Texts, Configs, Gen.Bool)
        .Select(parts =>
            (Resource)
                new KafkaConnect
                {
                    Metadata = new ResourceMetadata { Name = parts.Item1, Namespace = "streaming" },
                    Spec = new KafkaConnectSpec
                    {
                        ClusterRef = parts.Item4 ? new ObjectRef { Name = parts.Item2 } : null,
                        BootstrapServers = parts.Item2,
                        Authentication = parts.Item4
                            ? new ClientAuthentication
                            {
                                Type = (ClientAuthenticationType)parts.Item1.Length,
                                Username = parts.Item1,
                            }
                            : null,
                        GroupId = parts.Item4 ? parts.Item2 : null,
                        Version = parts.Item2,
                        Config = parts.Item3,
                        Plugins = parts.Item4
                            ?
                            [
                                new FetchedPlugin { Name = parts.Item1 },
                                new FetchedPlugin { Artifacts = [new PluginArtifact { Url = parts.Item2 }] },
                            ]
                            : [],
                    },
                    Status = parts.Item4
                        ? new KafkaConnectStatus
                        {
                            ConnectorPlugins = [new ConnectorPlugin { Class = parts.Item2, Type = "sink" }],
                        }
                        : null,
                }
        );

    private static readonly Gen<Resource> Connectors = Gen.Select(Texts, Texts, Configs)
        .Select(parts =>
            (Resource)
                new KafkaConnector
                {
                    Metadata = new ResourceMetadata { Name = parts.Item1, Namespace = "streaming" },
                    Spec = new KafkaConnectorSpec
                    {
                        ConnectRef = new ConnectRef { Name = parts.Item2 },
                        Class = parts.Item1,
                        TasksMax = parts.Item2.Length,
                        Config = parts.Item3,
                    },
                }
        );

    private static readonly Gen<Resource> Resources = Gen.OneOf(Connects, Connectors);

    [Fact]
    public void Valid_KafkaConnect_and_connectors_have_no_violations()
    {
        Assert.Empty(RuleSet.Validate(Samples.Create(ConnectSamples.Etl, Samples.Prod)).Violations);
        Assert.Empty(
            RuleSet
                .Validate(
                    Samples.Create(
                        ConnectorSamples.OrdersOut,
                        ConnectSamples.Etl,
                        ConnectorSamples.OrdersIn,
                        Samples.Prod
                    )
                )
                .Violations
        );
        Assert.Empty(
            RuleSet
                .Validate(
                    Samples.Update(
                        ConnectorSamples.OrdersIn,
                        ConnectorSamples.OrdersIn,
                        ConnectSamples.Etl,
                        ConnectorSamples.OrdersOut,
                        Samples.Prod
                    )
                )
                .Violations
        );
    }

    [Fact]
    public void Validation_never_throws() =>
        Gen.Select(Resources, Resources, Resources.List[0, 4])
            .Sample(
                parts =>
                    RuleSet
                        .Validate(
                            new RuleInput(
                                parts.Item1,
                                parts.Item2,
                                new RelatedResourceSet(parts.Item3, isComplete: true)
                            )
                        )
                        .Violations.All(violation => violation.ToString().Length > 0),
                iter: 2000
            );

    /// <summary>
    /// A user who may write connectors can list thousands of transforms and settings. Building a string for every pair
    /// of them would take seconds and allocate gigabytes.
    /// </summary>
    [Fact]
    public void Validating_many_transforms_and_settings_allocates_little_memory()
    {
        var settings = Enumerable
            .Range(0, 2000)
            .Select(number => ($"transforms.other{number}.type", "x"))
            .Append(("transforms", string.Join(',', Enumerable.Range(0, 2000))))
            .ToArray();
        var input = Samples.Create(ConnectorSamples.OrdersIn.Set(settings));
        var before = GC.GetAllocatedBytesForCurrentThread();

        RuleSet.Validate(input);

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 100_000_000);
    }

    private static Gen<T> OneOf<T>(params T[] values) => Gen.Int[0, values.Length - 1].Select(index => values[index]);
}
