using System.Runtime.InteropServices;

namespace GitOpsKafka.Queries.History.Index;

/// <summary>One record in memory, in 48 bytes. The numbers refer to the tables of an <see cref="AuditTable"/>.</summary>
/// <param name="Ticks">The time in UTC.</param>
/// <param name="Resource">0 for a record that is not an event.</param>
/// <param name="Person">0 if the event names none. Its change may have one.</param>
/// <param name="Commit">0 if the event names none. Its change may have one.</param>
/// <param name="Change">0 if the event belongs to none.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct EventRow(
    ulong Id,
    long Ticks,
    PayloadAddress Payload,
    int Type,
    int Resource,
    int Person,
    int Commit,
    int Change,
    EventRole Role
)
{
    public DateTimeOffset Time => new(Ticks, TimeSpan.Zero);
}
