namespace GitOpsKafka.Queries.Diagnosis;

/// <summary>Derives the findings about resources that do not exist from the status of their source. Pure.</summary>
public static class MissingFindings
{
    /// <summary>The name in a finding about the resources that the status only counts.</summary>
    public const string Unnamed = "*";

    /// <summary>Returns one finding for each named resource, and one for the rest of each group.</summary>
    public static IEnumerable<StatusFinding> Of(KubeObject source) =>
        MissingResources.ReportedBy(source).SelectMany(Describe);

    /// <summary>Returns the number of missing resources whose kind and namespace the status does not list.</summary>
    public static int CountUnlisted(KubeObject source) =>
        MissingResources.CountReportedBy(source) - MissingResources.ReportedBy(source).Sum(group => group.Count);

    /// <summary>
    /// Returns the findings about a source as the cause of a problem elsewhere. That another resource is missing is no
    /// such cause.
    /// </summary>
    internal static List<StatusFinding> WithoutSummary(List<StatusFinding> ofSource) =>
        ofSource.FindAll(finding => finding.Reason != MissingResources.ConditionReason);

    private static IEnumerable<StatusFinding> Describe(MissingResources group)
    {
        if (ResourceKinds.Find(group.Kind) is null)
            yield break;
        var problem = group.Reason switch
        {
            MissingResources.Deleted => "deleted outside Git and not recreated",
            MissingResources.NotCreated => "not created in time",
            _ => "its creation is blocked",
        };
        var remedy = Remedies.Find(group.Reason, Remedies.Blocks, Remedies.Sources, Remedies.Failures);
        var unnamed = group.Count - group.Names.Count;
        foreach (var name in unnamed > 0 ? group.Names.Append(Unnamed) : group.Names)
        {
            if (ResourceKey.TryOf(group.Kind, group.Namespace, name) is not { } key)
                continue;
            var message =
                name == Unnamed
                    ? $"{unnamed} more of this kind are declared in Git but missing for the same reason"
                    : $"the resource is declared in Git but missing: {problem}";
            yield return new StatusFinding(key, StatusLevel.Error, group.Reason, message)
            {
                Since = group.Since,
                Remedy = remedy,
            };
        }
    }
}
