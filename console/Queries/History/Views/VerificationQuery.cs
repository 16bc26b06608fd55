using GitOpsKafka.Clients.AuditCheckpoints;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Queries.History.Index;
using GitOpsKafka.Queries.History.Verification;
using GitOpsKafka.Queries.Lists;

namespace GitOpsKafka.Queries.History.Views;

/// <summary>The verification of the audit log. Immutable.</summary>
/// <param name="Details">Null until there is a result, and for a viewer who may not read everything.</param>
public sealed record VerificationView(
    VerificationSummary Summary,
    VerificationDetails? Details,
    DataSourceProblem? Problem
);

/// <summary>The parts of a verification that concern all namespaces. Immutable.</summary>
/// <param name="FullyReadAt">When the last read of the whole log started.</param>
/// <param name="Checkpoint">Null if the topic does not belong to an installation.</param>
/// <param name="IsCheckpointStale">Whether no worker has refreshed the checkpoint for hours.</param>
/// <param name="OmittedFindings">The number of findings that are on no page.</param>
public sealed record VerificationDetails(
    int Records,
    DateTimeOffset FullyReadAt,
    CheckpointResult? Checkpoint,
    bool IsCheckpointStale,
    PagedList<FindingItem> Findings,
    int OmittedFindings,
    PagedList<ProducerChain> Chains
);

/// <summary>One finding, as <c>audit verify</c> prints it. Immutable.</summary>
/// <param name="IsTampering">False for a finding that a crash of a producer can cause.</param>
public sealed record FindingItem(string Text, bool IsTampering);

/// <summary>Shows the result of the background verification. Thread-safe.</summary>
public sealed class VerificationQuery(AuditIndex index, VerificationMonitor monitor, TimeProvider time)
{
    private const int MaxFindingLength = 600;

    public VerificationView Run(ViewRequest request)
    {
        var viewer = request.Viewer;
        var state = monitor.State;
        var summary = VerificationSummary.Of(state, index.StatusFor(viewer), time.GetUtcNow());
        var view = new VerificationView(summary, null, ProblemOf(state, viewer));
        if (!viewer.CanReadEverything || state.Result is not { } result)
            return view;
        var findings = request.PageOf("page", result.Report.Findings);
        var details = new VerificationDetails(
            result.Report.Records,
            result.FullyReadAt,
            result.Checkpoint,
            time.GetUtcNow() - result.Checkpoint?.SignedAt > AuditCheckpoint.RefreshInterval * 3,
            findings.Map(finding => new FindingItem(
                Print.Truncate(finding.Describe(), MaxFindingLength),
                finding.IsTampering
            )),
            result.OmittedFindings,
            request.PageOf("chains", result.Report.Chains)
        );
        return view with { Details = details };
    }

    private DataSourceProblem? ProblemOf(VerificationState state, Viewer viewer)
    {
        if (index.ProblemFor(viewer) is { } unavailable)
            return unavailable;
        if (state.Problem is null)
            return null;
        var message = viewer.CanReadEverything
            ? $"The last attempt failed: {state.Problem.TrimEnd('.')}."
            : "The last attempt failed.";
        return new DataSourceProblem("The verification is not current", message)
        {
            LastUpdatedAt = state.Result?.VerifiedAt,
            Remedy = "The console keeps retrying.",
        };
    }
}
