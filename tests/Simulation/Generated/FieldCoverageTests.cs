using GitOpsKafka.Tests.Support.Generated.Model.Fields;

namespace GitOpsKafka.Tests.Simulation.Generated;

/// <summary>Checks that the generated histories edit every field. No history runs.</summary>
public sealed class FieldCoverageTests(ITestOutputHelper output)
{
    private static readonly IReadOnlyList<SpecField> Fields = FieldCatalog.Default.Fields;

    [Fact]
    public void Every_field_is_covered_or_has_a_reason()
    {
        var exempt = Fields.Where(field => FieldExemption.Of(field) is not null).ToList();
        var covered = FieldHistories.Scripts.Select(script => script.Field).Except(exempt).ToList();
        var histories = FieldHistories.All();

        output.WriteLine(
            $"{covered.Count} of {Fields.Count} fields are covered ({100.0 * covered.Count / Fields.Count:F1}%)."
        );
        output.WriteLine($"{covered.Count(IsLeaf)} of {Fields.Count(IsLeaf)} leaves are covered.");
        output.WriteLine($"{histories.Count} histories have {histories.Sum(history => history.Steps.Length)} commits.");
        foreach (var exemption in FieldExemption.All)
            output.WriteLine(
                $"Exempt: {exemption.Fields} ({exempt.Count(exemption.Fields.Matches)}). {exemption.Reason}"
            );
        AssertNone(
            "Add a hint or a baseline in Generated/Model/Fields/Data for these fields",
            Fields.Except(covered).Except(exempt).Select(field => $"{field}: {FieldScripter.Default.Explain(field)}")
        );
        Assert.InRange(100.0 * covered.Count / Fields.Count, 95, 100);

        static bool IsLeaf(SpecField field) => field.Children.IsEmpty;
    }

    [Fact]
    public void No_exemption_is_stale()
    {
        var rejected = FieldHistories.Scripts.Select(script => script.Field).ToHashSet();
        var exempt = Fields.Where(field => FieldExemption.Of(field) is not null).ToList();

        AssertNone(
            "Correct exemptions.yaml",
            [
                .. FieldExemption
                    .All.Where(exemption => !Fields.Any(exemption.Fields.Matches))
                    .Select(exemption => $"{exemption.Fields} matches no field"),
                .. exempt
                    .Except(rejected)
                    .Where(field => FieldExemption.Of(field)!.Rule is not null)
                    .Select(field => $"{FieldExemption.Of(field)!.Rule} does not reject {field}"),
            ]
        );
    }

    /// <summary>The search tries every baseline for each field, because it finds no edit.</summary>
    [Fact]
    [Trait("Category", "Soak")]
    public void No_exempt_field_accepts_an_edit() =>
        AssertNone(
            "Correct exemptions.yaml",
            Fields
                .Where(field => FieldExemption.Of(field) is not null && FieldScripter.Default.Script(field).Count > 0)
                .Select(field => $"an edit of {field} is accepted")
        );

    [Fact]
    public void No_hint_or_baseline_is_stale()
    {
        var used = FieldHistories.Scripts.Select(script => script.Baseline);

        AssertNone(
            "Correct hints.yaml or baselines.yaml",
            [
                .. FieldHint.Hints.SelectMany(FindUnusedParts),
                .. Baselines.All.Except(used).Select(baseline => $"no field is edited in {baseline.Name}"),
            ]
        );
    }

    [Fact]
    public void Baselines_are_valid_and_reference_only_their_own_resources()
    {
        Assert.All(Baselines.All, baseline =>
        {
            var result = EditValidator.Check(null, baseline.Manifests);

            AssertNone(baseline.Name, result.Messages);
            Assert.Equal(0, result.MissingReferences);
        });
    }

    [Fact]
    public void Histories_have_distinct_names_and_end_with_their_first_commit()
    {
        var histories = FieldHistories.All();

        Assert.Distinct(histories.Select(history => history.Name));
        Assert.All(histories, history => Assert.Equal(history.Steps[0].Files, history.Steps[^1].Files));
    }

    private static IEnumerable<string> FindUnusedParts(FieldHint hint)
    {
        var scripts = FieldHistories.Scripts.Where(script => hint.Fields.Matches(script.Field)).ToList();
        if (scripts.Count == 0)
            return [$"{hint.Fields} matches no covered field"];
        var edits = scripts.SelectMany(script => script.Steps).SelectMany(step => step.Edits);
        var values = edits.SelectMany(edit => new[] { edit.Before, edit.After }).OfType<string>().ToList();
        return
        [
            .. hint
                .Baselines.Except(scripts.Select(script => script.Baseline.Name))
                .Select(baseline => $"{hint.Fields} is not edited in {baseline}"),
            .. hint
                .Values.Where(value => !values.Exists(json => JsonNode.DeepEquals(JsonNode.Parse(json), value)))
                .Select(value => $"{hint.Fields} never has the value {value.ToJsonString()}"),
        ];
    }

    private static void AssertNone(string advice, IEnumerable<string> problems)
    {
        var lines = problems.ToList();
        Assert.True(lines.Count == 0, $"{advice}:\n{string.Join('\n', lines)}");
    }
}
