using System.Diagnostics;

namespace GitOpsKafka.Tests.Integration.Auditing;

/// <summary>
/// Checks the audit log against a broker's metadata log. An event counts only if it names the object and the key of a
/// write, and if the write falls between the request and the outcome. Not thread-safe.
/// </summary>
/// <param name="since">Earlier writes are ignored.</param>
internal sealed class WriteAudit(
    KafkaBroker broker,
    TestAuditLog auditLog,
    ITestOutputHelper output,
    DateTimeOffset since = default
)
{
    /// <summary>The cause of a write that has no event, such as one that the test has made.</summary>
    public const string NoEvent = "no event";

    /// <summary>The cause of a write that belongs to no change.</summary>
    public const string Worker = "worker";

    public const string Drift = "drift";

    /// <summary>An outcome is published after its write.</summary>
    private static readonly TimeSpan EventDelay = TimeSpan.FromSeconds(20);

    private readonly List<string> _expected = [];
    private readonly List<(string Cause, string Part)> _allowed = [];

    /// <summary>Expects each of the writes once.</summary>
    /// <param name="cause">The SHA of a commit, or one of the constants.</param>
    /// <param name="writes">See <see cref="MetadataWrite.Text"/>.</param>
    public void Expect(string cause, params IEnumerable<string> writes) =>
        _expected.AddRange(writes.Select(write => $"{write} ← {cause}"));

    /// <summary>Allows further writes whose text contains the part, provided they have the cause.</summary>
    public void Allow(string cause, string part) => _allowed.Add((cause, part));

    /// <summary>Asserts that the metadata log has exactly the expected writes, and that each has its cause.</summary>
    public async Task AssertAsync()
    {
        var writes = (await MetadataLog.ReadWritesAsync(broker)).FindAll(write => write.Time >= since);
        var started = Stopwatch.GetTimestamp();
        while (true)
        {
            var work = AuditedWork.Of([.. (await auditLog.ReadEventsAsync()).OrderBy(envelope => envelope.Time)]);
            var actual = writes.ConvertAll(write =>
                (write.Text, Cause: work.Find(candidate => candidate.Explains(write))?.Cause ?? NoEvent)
            );
            var differences = FindDifferences(actual);
            if (differences.Count > 0 && Stopwatch.GetElapsedTime(started) < EventDelay)
            {
                await Task.Delay(TimeSpan.FromSeconds(1));
                continue;
            }

            output.WriteLine(string.Join('\n', actual.Select(write => $"{write.Text} ← {write.Cause}")));
            var reported = work.Select(item => $"{item.Cause}: {string.Join(" | ", item.Lines)}");
            Assert.True(differences.Count == 0, string.Join('\n', [.. differences, "The audit log has:", .. reported]));
            return;
        }
    }

    private List<string> FindDifferences(List<(string Text, string Cause)> actual)
    {
        var missing = _expected.ToList();
        var unexpected = new List<string>();
        foreach (var (text, cause) in actual)
        {
            var isAllowed = _allowed.Exists(allowed =>
                allowed.Cause == cause && text.Contains(allowed.Part, StringComparison.Ordinal)
            );
            if (!missing.Remove($"{text} ← {cause}") && !isAllowed)
                unexpected.Add($"unexpected: {text} ← {cause}");
        }

        return [.. unexpected, .. missing.Select(write => $"missing: {write}")];
    }
}
