import { Component, type ReactNode } from "react";
import { errorWords } from "../../../base/wording.ts";
import { MissingPart } from "./MissingPart.tsx";

interface BoundaryProps {
  /** The name of the part as the subject of a sentence, such as "The map". */
  readonly name: string;
  readonly children: ReactNode;
}

interface BoundaryState {
  readonly error: string | undefined;
}

/** Limits an error to one part of the page, which a message replaces. React requires a class for this. */
export class Boundary extends Component<BoundaryProps, BoundaryState> {
  override state: BoundaryState = { error: undefined };

  static getDerivedStateFromError(error: unknown): BoundaryState {
    return { error: errorWords(error) };
  }

  override render(): ReactNode {
    const { error } = this.state;
    if (error === undefined) return this.props.children;
    return <MissingPart name={this.props.name} error={error} onRetry={() => this.setState({ error: undefined })} />;
  }
}
