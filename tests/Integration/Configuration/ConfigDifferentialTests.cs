using GitOpsKafka.Tests.Support.Rules;

namespace GitOpsKafka.Tests.Integration.Configuration;

/// <summary>
/// Compares the rules with the configuration classes of real Kafka releases, in both directions. Set GITOPSKAFKA_SEED
/// to generate other configurations.
/// </summary>
public sealed class ConfigDifferentialTests(ITestOutputHelper output)
{
    /// <summary>The rules that model Kafka's checks. They must deny exactly what Kafka rejects.</summary>
    private static readonly string[] KafkaRules =
    [
        "KC-053",
        "KC-068",
        "KC-117",
        "KC-118",
        "KT-15",
        "KT-17",
        "KT-21",
        "KT-22",
        "KT-30",
    ];

    /// <summary>
    /// The rules that deliberately deny what Kafka's classes accept. They never count as a rejection, so they cannot
    /// hide a missing check. A denial by a rule that is in neither list fails the test.
    /// </summary>
    private static readonly string[] PolicyRules =
    [
        // Replication factors and minimum in-sync replicas that the brokers cannot provide.
        "KC-011",
        "KC-012",
        "KC-013",
        "KC-015",
        "KT-12",
        // A message size above the request size.
        "KC-056",
        "KT-19",
        // A secret in the manifest.
        "KC-132",
        // Failures that only a running node shows; see StartupFailureTests.
        "KC-119",
    ];

    private static readonly int Seed = int.Parse(
        Environment.GetEnvironmentVariable("GITOPSKAFKA_SEED") ?? "1",
        CultureInfo.InvariantCulture
    );

    private enum Result
    {
        Accepted,
        Rejected,
        DeniedByPolicy,
        FalseAccept,
        FalseReject,
    }

    [SkippableTheory]
    [Trait("Category", "Soak")]
    [MemberData(nameof(TestedVersions.All), MemberType = typeof(TestedVersions))]
    public async Task Rules_deny_exactly_what_Kafka_rejects(string version)
    {
        Skip.If(
            TestDependencies.Current.KafkaVersionSkipReason(version) is not null,
            TestDependencies.Current.KafkaVersionSkipReason(version)
        );
        var generator = new ConfigGenerator(version, Seed);
        var count = Campaign.IsSoak ? 20_000 : 2_000;
        ConfigCase[] cases =
        [
            .. generator.Boundaries(),
            .. Enumerable.Range(0, count).Select(_ => generator.NextCluster()),
            .. Enumerable.Range(0, count / 2).Select(_ => generator.NextTopic()),
        ];

        var errors = await KafkaConfigOracle.ValidateAsync(TestDependencies.Current.Kafka(version), cases);

        Assert.Equal(cases.Length, errors.Length);
        var results = cases.Zip(errors).ToLookup(pair => Compare(pair.First, pair.Second));
        var counts = Enum.GetValues<Result>().Select(result => $"{result} {results[result].Count()}");
        output.WriteLine($"Kafka {version}, seed {Seed}, {cases.Length} configurations: {string.Join(", ", counts)}");
        var mismatches = results[Result.FalseAccept]
            .Concat(results[Result.FalseReject])
            .Select(pair => $"{pair.First}\n  Kafka: {pair.Second}\n  rules: {string.Join(" | ", Denials(pair.First))}")
            .ToArray();
        Assert.True(mismatches.Length == 0, string.Join('\n', mismatches.Take(60)));
        Assert.InRange(results[Result.Accepted].Count(), cases.Length / 4, cases.Length);
        Assert.InRange(results[Result.Rejected].Count(), cases.Length / 5, cases.Length);
    }

    private static Result Compare(ConfigCase configCase, string kafkaError)
    {
        var denials = Denials(configCase);
        if (kafkaError.Length > 0)
            return denials.Any(denial => KafkaRules.Contains(denial.RuleId)) ? Result.Rejected : Result.FalseAccept;
        if (denials.Length == 0)
            return Result.Accepted;
        return denials.All(IsPolicyDenial) ? Result.DeniedByPolicy : Result.FalseReject;
    }

    private static Violation[] Denials(ConfigCase configCase) =>
        [
            .. RuleSet.Validate(Samples.Create(configCase.Cluster)).Denials,
            .. configCase.Topic is null
                ? []
                : RuleSet.Validate(Samples.Create(configCase.Topic, configCase.Cluster)).Denials.ToArray(),
        ];

    /// <summary>
    /// Two kinds of value are denied by policy, although Kafka parses them: a list with a duplicate, and NaN or a
    /// Java literal as a number. Kafka reports such a value in another form, which would show as permanent drift.
    /// </summary>
    private static bool IsPolicyDenial(Violation denial) =>
        PolicyRules.Contains(denial.RuleId)
        || denial.Detail.EndsWith("more than once", StringComparison.Ordinal)
        || denial is { Found: "\"NaN\"" or "\"0.5f\"", Detail: "must be a number" };
}
