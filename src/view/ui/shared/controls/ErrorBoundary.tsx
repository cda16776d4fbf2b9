import { Component, type ReactNode } from "react";
import { errorMessage } from "../../../../base/formatText.ts";
import { ErrorFallback } from "./ErrorFallback.tsx";

interface ErrorBoundaryProps {
  /** The name of the part as the subject of a sentence, such as "The map". */
  readonly name: string;
  readonly children: ReactNode;
}

interface ErrorBoundaryState {
  readonly error: string | undefined;
}

/** Replaces a component that throws with an error message. React requires a class for this. */
export class ErrorBoundary extends Component<ErrorBoundaryProps, ErrorBoundaryState> {
  override state: ErrorBoundaryState = { error: undefined };

  static getDerivedStateFromError(error: unknown): ErrorBoundaryState {
    return { error: errorMessage(error) };
  }

  override render(): ReactNode {
    const { error } = this.state;
    if (error === undefined) return this.props.children;
    return <ErrorFallback name={this.props.name} error={error} onRetry={() => this.setState({ error: undefined })} />;
  }
}
