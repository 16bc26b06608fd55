using System.Collections;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using GitOpsKafka.Clients.Kafka.Protocol;

namespace GitOpsKafka.Tests.Integration.Protocol;

/// <summary>
/// Checks every version of every API against Kafka's own message classes. <c>messages.txt</c> has what Kafka reads from
/// each request, and what the client reads from a response whose values are named after Kafka's fields. It omits a line
/// that equals that of the previous version. <c>UPDATE_GOLDEN=1</c> rewrites the file for review.
/// </summary>
public sealed class MessageClassTests
{
    private const string KafkaVersion = "4.3.1";
    private static readonly string Folder = Path.Combine(Checkout.Root, "tests", "Integration", "Protocol");

    [Fact]
    public void Every_api_and_every_version_of_a_variant_has_a_sample()
    {
        var sampled = MessageSamples.All().SelectMany(VersionsOf).ToList();

        Assert.Empty(Enum.GetValues<ApiKey>().Except(sampled.Select(version => version.Key)));
        Assert.Empty(MessageSamples.Variants().SelectMany(VersionsOf).Except(sampled));
    }

    [SkippableFact]
    public async Task Client_and_Kafka_agree_on_the_fields_of_every_version()
    {
        var skipReason = TestDependencies.Current.KafkaVersionSkipReason(KafkaVersion);
        Skip.If(skipReason is not null, skipReason);
        var cases = (
            from sample in MessageSamples.All()
            from version in VersionsOf(sample)
            select (sample.Request, sample.ArrayLength, version.Version)
        ).ToList();

        var answers = await AskKafkaAsync(
            cases.Select(sent => $"{Convert.ToBase64String(sent.Request.Write(sent.Version))} {sent.ArrayLength}\n")
        );

        var text = new StringBuilder();
        string[] previous = [];
        foreach (var ((request, _, version), answer) in cases.Zip(answers))
        {
            var read = Describe(request.Read(version, Convert.FromBase64String(answer[1])));
            string[] lines = [$"  > {answer[0]}\n", $"  < {NameNumbers(read, answer[2].Split(' '))}\n"];
            text.Append($"{request.Versions.Key} {version}\n");
            text.AppendJoin("", version == request.Versions.MinVersion ? lines : lines.Except(previous));
            previous = lines;
        }

        var file = Path.Combine(Folder, "messages.txt");
        if (Environment.GetEnvironmentVariable("UPDATE_GOLDEN") == "1")
            await File.WriteAllTextAsync(file, text.ToString());
        Assert.Equal(await File.ReadAllTextAsync(file), text.ToString());
    }

    private static IEnumerable<(ApiKey Key, short Version)> VersionsOf(MessageSamples.Sample sample)
    {
        var (key, lowest, highest) = sample.Request.Versions;
        return Enumerable.Range(lowest, highest - lowest + 1).Select(version => (key, (short)version));
    }

    private static async Task<IEnumerable<string[]>> AskKafkaAsync(IEnumerable<string> lines)
    {
        var kafka = TestDependencies.Current.Kafka(KafkaVersion);
        string[] arguments =
        [
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            Path.Combine(kafka.Home, "libs", "*"),
            Path.Combine(Folder, "MessageOracle.java"),
        ];
        var run = await ToolRun.RunAsync(kafka.Java, arguments, CancellationToken.None, input: string.Concat(lines));
        return from line in run.EnsureSuccess().Output.Split('\n')
            where line.StartsWith("= ", StringComparison.Ordinal)
            select line[2..].Split('\t');
    }

    /// <summary>The oracle numbers its fields from 20000.</summary>
    private static string NameNumbers(string text, string[] names) =>
        Regex.Replace(text, @"\b200([0-9]{2})\b", match =>
            names.ElementAtOrDefault(int.Parse(match.Groups[1].Value, CultureInfo.InvariantCulture)) ?? match.Value
        );

    /// <summary>Sorts the items of collections, because hash codes decide the order of some.</summary>
    private static string Describe(object? value) =>
        value switch
        {
            null => "null",
            TimeSpan duration => $"{duration.TotalMilliseconds}",
            DateTimeOffset time => $"{time.ToUnixTimeMilliseconds()}",
            Confluent.Kafka.Error error => $"{error.Code}",
            Exception failure => failure.Message,
            string or bool or IFormattable or ReadOnlyMemory<byte> => $"{value}",
            IEnumerable items =>
                $"[{string.Join(", ", items.Cast<object?>().Select(Describe).Order(StringComparer.Ordinal))}]",
            ITuple tuple =>
                $"({string.Join(", ", Enumerable.Range(0, tuple.Length).Select(index => Describe(tuple[index])))})",
            _ => $"({string.Join(", ", DescribeFields(value))})",
        };

    private static IEnumerable<string> DescribeFields(object value) =>
        from field in value.GetType().GetFields(BindingFlags.Instance | BindingFlags.NonPublic)
        orderby field.MetadataToken
        select $"{Regex.Match(field.Name, "[A-Za-z]+")}={Describe(field.GetValue(value))}";
}
