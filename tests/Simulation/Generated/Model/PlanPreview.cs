using System.Collections.Immutable;
using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Tests.Simulation.Generated.Model;

/// <summary>What <c>gitopskafka plan --with-kafka</c> reports for a commit. Immutable.</summary>
/// <param name="Rejections">The errors and denials for which the commit, or a change in it, will be rejected.</param>
/// <param name="Risk">The highest risk as the command prints it, such as <c>safe</c> or <c>data loss</c>.</param>
internal sealed record PlanPreview(Plan Plan, ImmutableArray<string> Rejections, string Risk);
