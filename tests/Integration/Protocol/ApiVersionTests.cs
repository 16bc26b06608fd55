using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using GitOpsKafka.Clients.Kafka.Protocol;

namespace GitOpsKafka.Tests.Integration.Protocol;

/// <summary>
/// Checks that each request has a version that Kafka accepts, from the oldest release that the manual states for its
/// feature to the newest one. Kafka 4 has removed old versions (KIP-896).
/// </summary>
public sealed class ApiVersionTests
{
    private static readonly List<MessageSamples.Sample> Samples =
    [
        .. MessageSamples.All(),
        .. MessageSamples.Variants(),
    ];

    /// <summary>The oldest release for each feature, according to the manual.</summary>
    private static readonly Dictionary<string, Version> Oldest = Regex
        .Matches(
            File.ReadAllText(Path.Combine(Checkout.Root, "docs/guides/external-clusters.md")),
            @"^\| (?<feature>[^|]+) \| (?<release>[0-9]+\.[0-9]+) \|",
            RegexOptions.Multiline
        )
        .ToDictionary(row => row.Groups["feature"].Value, row => Version.Parse($"{row.Groups["release"].Value}.0"));

    public static TheoryData<string> Releases => [.. ServerVersions.Releases];

    [Fact]
    public void Every_request_has_a_sample()
    {
        var client = typeof(ApiKey).Assembly;
        var users = client
            .GetCustomAttributes<InternalsVisibleToAttribute>()
            .Select(friend => friend.AssemblyName)
            .Where(name => !name.StartsWith("GitOpsKafka.Tests.", StringComparison.Ordinal))
            .Where(name => File.Exists(Path.Combine(AppContext.BaseDirectory, $"{name}.dll")))
            .Select(Assembly.Load);
        var factories =
            from assembly in users.Append(client)
            from type in assembly.GetTypes()
            from method in type.GetMethods(BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic)
            where (method.IsPublic || method.IsAssembly) && !method.Name.StartsWith('<')
            where IsRequest(method.ReturnType) && !method.GetParameters().Any(given => IsRequest(given.ParameterType))
            select $"{type.Name}.{method.Name.Replace("get_", "", StringComparison.Ordinal)}";

        Assert.Equal(
            factories.Union(["SaslMessage.Handshake", "SaslMessage.Authenticate"]).Order(),
            Samples.Select(sample => sample.Factory).Distinct().Order()
        );
    }

    [Fact]
    public void Every_feature_is_in_the_manual_and_its_oldest_release_is_in_the_table()
    {
        Assert.Equal(Oldest.Keys.Order(), Samples.Select(sample => sample.Feature).Distinct().Order());
        Assert.Empty(Oldest.Values.Except(ServerVersions.Releases.Select(Version.Parse)));
    }

    [Theory]
    [MemberData(nameof(Releases))]
    public void Release_accepts_the_requests_of_its_features(string release) =>
        Assert.Empty(FindRejected(SamplesFor(release), ServerVersions.FromTable(release)));

    [SkippableTheory]
    [InlineData("3.9.2")]
    [InlineData("4.2.1")]
    [InlineData("4.3.1")]
    public void Message_definitions_of_a_release_have_the_requests_of_its_features(string release)
    {
        var skipReason = TestDependencies.Current.KafkaVersionSkipReason(release);
        Skip.If(skipReason is not null, skipReason);

        Assert.Empty(
            FindRejected(SamplesFor(release), ServerVersions.FromJar(TestDependencies.Current.Kafka(release)))
        );
    }

    [Fact]
    public void Redpanda_lacks_only_the_requests_for_passwords()
    {
        var basics = Samples.Where(sample => sample.Feature == MessageSamples.Basics);

        Assert.Equal(
            ["PasswordsMessage.Create", "SetPasswordMessage.Create", "PasswordsMessage.ForMechanisms"],
            FindRejected(basics, ServerVersions.FromTable(ServerVersions.Redpanda))
        );
    }

    private static bool IsRequest(Type type) =>
        type.IsGenericType && type.GetGenericTypeDefinition() == typeof(BrokerRequest<>);

    private static IEnumerable<MessageSamples.Sample> SamplesFor(string release) =>
        Samples.Where(sample => Oldest[sample.Feature] <= Version.Parse(release));

    private static IEnumerable<string> FindRejected(
        IEnumerable<MessageSamples.Sample> samples,
        Dictionary<ApiKey, ApiRange> server
    ) =>
        from sample in samples
        let sent = sample.Request.Versions
        where
            !server.TryGetValue(sent.Key, out var accepted)
            || sent.MinVersion > accepted.MaxVersion
            || sent.MaxVersion < accepted.MinVersion
        select sample.Factory;
}
