using System.Diagnostics;
using System.Text.RegularExpressions;
using GitOpsKafka.Tests.Support.Generated;
using GitOpsKafka.Tests.Support.Generated.Model;

namespace GitOpsKafka.Tests.Simulation.Generated;

/// <summary>
/// Runs the cases of a campaign that <see cref="CampaignSettings"/> selects, on all cores. It continues after a
/// failure, and finally fails the test with all failures grouped by cause.
/// </summary>
/// <param name="test">The name of the test class, for the command that replays a case.</param>
internal sealed class CampaignRunner(string test, ITestOutputHelper output)
{
    private const int DetailsPerCause = 3;
    private const int NamesPerCause = 12;
    private const int LinesPerException = 8;

    /// <summary>Returns the arguments of a campaign's theory, such as <c>3/8</c>. Only a full run is split.</summary>
    public static TheoryData<string> Parts(int count) =>
        CampaignSettings.IsSoak && !CampaignSettings.IsReplay
            ? [.. Enumerable.Range(1, count).Select(part => $"{part}/{count}")]
            : ["1/1"];

    /// <summary>Runs one part of a campaign whose cases are the seeds from 1 to <paramref name="fullCount"/>.</summary>
    /// <param name="sample">The seeds of the default run.</param>
    public void RunSeeds(string part, IEnumerable<int> sample, int fullCount, Func<int, IEnumerable<Failure>> run)
    {
        var count = CampaignSettings.Count ?? (CampaignSettings.IsSoak ? fullCount : null);
        var seeds = CampaignSettings.Seeds ?? (count is null ? sample : Enumerable.Range(1, count.Value));
        RunAll(PartOf(part, seeds.Select(seed => new CampaignCase($"seed {seed}", () => run(seed)) { Seed = seed })));
    }

    /// <summary>Runs one part of a campaign whose cases have names.</summary>
    public void Run(string part, IEnumerable<CampaignCase> cases) => RunAll(PartOf(part, Select(cases)));

    private static List<CampaignCase> Select(IEnumerable<CampaignCase> cases)
    {
        if (CampaignSettings.Names is { } names)
            cases = cases.Where(candidate => names.IsMatch(candidate.Name));
        else if (!CampaignSettings.IsSoak && CampaignSettings.Count is null)
            cases = cases.Where(candidate => candidate.IsSample);
        var all = cases.ToList();
        if (CampaignSettings.Count is not { } count || count >= all.Count)
            return all;
        // Similar cases are adjacent, so a sample is spread over the whole list.
        return [.. Enumerable.Range(0, count).Select(index => all[(int)((long)index * all.Count / count)])];
    }

    public static List<T> PartOf<T>(string part, IEnumerable<T> cases)
    {
        var numbers = Array.ConvertAll(part.Split('/'), number => int.Parse(number, CultureInfo.InvariantCulture));
        var all = cases.ToList();
        Assert.True(all.Count > 0, "No case matches the selection.");
        return [.. all.Where((_, index) => index % numbers[1] == numbers[0] - 1)];
    }

    private void RunAll(List<CampaignCase> cases)
    {
        var clock = Stopwatch.StartNew();
        var cpuAtStart = Environment.CpuUsage.TotalTime;
        var results = new ConcurrentDictionary<CampaignCase, List<Failure>>();
        Parallel.ForEach(
            Partitioner.Create(cases, EnumerablePartitionerOptions.NoBuffering),
            new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount },
            next =>
            {
                if (CampaignSettings.TimeLimit is not { } limit || clock.Elapsed < limit)
                    results[next] = RunCase(next);
            }
        );

        var failures = cases
            .Where(results.ContainsKey)
            .SelectMany(finished => results[finished].Select(failure => (Case: finished, Failure: failure)))
            .ToList();
        var summary = string.Create(
            CultureInfo.InvariantCulture,
            $"{results.Count} of {cases.Count} cases ran in {clock.Elapsed.TotalSeconds:F0} s "
                + $"({(Environment.CpuUsage.TotalTime - cpuAtStart).TotalSeconds:F0} CPU seconds), "
                + $"and {results.Values.Count(found => found.Count > 0)} failed."
        );
        output.WriteLine(summary);
        if (failures.Count > 0)
            Assert.Fail($"{summary}\n{Describe(failures)}");
    }

    private static List<Failure> RunCase(CampaignCase next)
    {
        try
        {
            return [.. next.Run()];
        }
        catch (Exception exception)
        {
            var origin = exception.GetBaseException();
            var trace = string.Join('\n', origin.ToString().Split('\n').Take(LinesPerException));
            return [new Failure($"{origin.GetType().Name} in {origin.TargetSite?.Name}", trace)];
        }
    }

    private string Describe(List<(CampaignCase Case, Failure Failure)> failures)
    {
        var text = new StringBuilder();
        foreach (
            var cause in failures.GroupBy(found => found.Failure.Cause).OrderBy(g => g.Key, StringComparer.Ordinal)
        )
        {
            var examples = cause.DistinctBy(found => found.Case).ToList();
            text.AppendLine().AppendLine($"{cause.Key} ({examples.Count} {(examples.Count == 1 ? "case" : "cases")})");
            foreach (var (failed, failure) in examples.Take(DetailsPerCause))
                text.AppendLine($"  {failed.Name}: {failure.Detail}");
            var others = examples.Skip(DetailsPerCause).Take(NamesPerCause).Select(found => found.Case.Name).ToList();
            if (others.Count > 0)
                text.AppendLine($"  also: {string.Join(", ", others)}");
            text.AppendLine($"  replay: {SelectionOf(examples[0].Case)} ./test.sh unit --filter {test}");
        }

        return text.ToString();
    }

    private static string SelectionOf(CampaignCase failed) =>
        failed.Seed is { } seed ? $"GITOPSKAFKA_SEED={seed}" : $"GITOPSKAFKA_CASE='^{Regex.Escape(failed.Name)}$'";
}
