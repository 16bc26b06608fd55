using GitOpsKafka.Core.Planning.Outlines;

namespace GitOpsKafka.Tests.Support;

/// <summary>Prints a plan or a change with all its effects.</summary>
internal static class PlanTextExtensions
{
    public static IEnumerable<string> ToLines(this Plan plan) =>
        PlanPrinter.Print(plan, _ => [], ChangeOutline.Detailed).Select(line => line.Text);

    public static IEnumerable<string> ToLines(this Change change) =>
        PlanPrinter.PrintBlock(change, ChangeOutline.Detailed(change)).Select(line => line.Text);
}
