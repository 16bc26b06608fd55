using System.Text.RegularExpressions;
using Mono.Cecil;

namespace GitOpsKafka.Tests.Architecture;

/// <summary>Enforces that messages are output. Code reads a reason or a typed field instead.</summary>
public sealed class MessageTests
{
    private static readonly string[] Exceptions =
    [
        // It breaks any text into lines at its spaces.
        "LineWrapper",
        // It reads only the message of the Kubernetes scheduler, which alone says why a pod is pending.
        "PodProblems",
        // It escapes any text.
        "SarifMessage",
    ];

    [Fact]
    public void No_code_reads_our_own_messages()
    {
        var readers = ProductModules.Read(types => MessageReaders.Find(types));

        Assert.True(readers.SequenceEqual(Exceptions), $"These types read a message: {string.Join(", ", readers)}");
    }

    [Fact]
    public void Readers_are_found_behind_helpers_and_in_lambdas()
    {
        using var module = ModuleDefinition.ReadModule(typeof(MessageTests).Assembly.Location);
        var samples = module.GetType(typeof(MessageTests).FullName).NestedTypes;

        var readers = MessageReaders.Find(samples);

        Assert.Equal(
            [nameof(ThroughHelpers), nameof(WithConstant), nameof(WithLambda), nameof(WithList), nameof(WithRegex)],
            readers
        );
    }

    internal static class ThroughHelpers
    {
        public static string? Confirm(KubeObject live) => Find(Current(live));

        private static string? Current(KubeObject live) => live.FindTrueCondition("Reconciling")?.Message;

        private static string? Find(string? text) =>
            text?.StartsWith("waiting for", StringComparison.Ordinal) == true ? text : null;
    }

    internal static class WithConstant
    {
        private const string Reason = "a log directory that was full";

        public static bool IsRepair(string? annotation) => annotation == Reason;
    }

    internal static class WithList
    {
        public static bool IsFirst(List<string> reasons) => reasons.Contains("the addresses of the new controllers");
    }

    internal static class WithLambda
    {
        public static bool Names(BlockReason block, List<string> paths)
        {
            var text = block.Explanation.Trim();
            return paths.Exists(path => text.Contains(path, StringComparison.Ordinal));
        }
    }

    internal static class WithRegex
    {
        public static bool Matches(BlockReason? block, Regex pattern) => pattern.IsMatch(block?.Explanation ?? "");
    }

    internal static class WithoutReading
    {
        public static string Print(BlockReason block) =>
            block.Code.EndsWith("Pending", StringComparison.Ordinal) ? "" : block.Explanation.Split('\n')[0];
    }
}
