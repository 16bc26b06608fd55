using GitOpsKafka.Core.Approvals;

namespace GitOpsKafka.Worker.Runner.Reporting;

/// <summary>
/// The parts of a status that report a blocked change. They are written and removed together. Immutable.
/// </summary>
/// <param name="Removal">Null unless a deletion is blocked.</param>
/// <param name="Approval">Null unless an approval would end the block.</param>
internal sealed record BlockStatus(Condition? Condition, RemovalStatus? Removal, NeededApproval? Approval);
